"""Starts a kernel, and prints how many messages with a cell's text each user receives from it without its key."""
import os
import subprocess
import sys
import tempfile

from jupyter_client import BlockingKernelClient, KernelManager

USERS = {'root': 0, 'owner': 60001, 'other': 60002}
SUBSCRIBER = """
import os, sys, zmq
os.setuid(int(sys.argv[2]))
socket = zmq.Context().socket(zmq.SUB)
socket.subscribe(b'')
monitor = socket.get_monitor_socket(zmq.EVENT_HANDSHAKE_SUCCEEDED | zmq.EVENT_DISCONNECTED)
socket.connect(sys.argv[1])
monitor.recv_multipart()
socket.poll(1000)
print(flush=True)
sys.stdin.read()
seen = 0
while socket.poll(1000):
    seen += b'PRIVATE' in b' '.join(socket.recv_multipart())
print(seen, flush=True)
os._exit(0)
"""

with tempfile.TemporaryDirectory() as folder:
    manager = KernelManager(kernel_name='fence', connection_file=f'{folder}/kernel.json')
    manager.write_connection_file()
    os.chown(manager.connection_file, USERS['owner'], -1)
    # start_kernel would replace the file.
    kernel = subprocess.Popen([*manager.kernel_spec.argv[:-1], manager.connection_file], stdout=sys.stderr)
    client = BlockingKernelClient()
    client.load_connection_file(manager.connection_file)
    try:
        client.start_channels(hb=False)
        client.wait_for_ready(timeout=120)
        address = f'tcp://{manager.ip}:{manager.iopub_port}'
        subscribers = {name: subprocess.Popen([sys.executable, '-c', SUBSCRIBER, address, str(user)], text=True,
                                              stdin=subprocess.PIPE, stdout=subprocess.PIPE)
                       for name, user in USERS.items()}
        for subscriber in subscribers.values():
            subscriber.stdout.readline()
        client.execute_interactive('!echo PRIVATE', timeout=120, output_hook=lambda message: None)
        for name, subscriber in subscribers.items():
            print(f'{name}: {subscriber.communicate(timeout=120)[0]}', end='')
    finally:
        client.stop_channels()
        kernel.terminate()
        kernel.wait()
