"""Starts the kernel that its argument names, and sends it one request for each line of JSON on standard input.

For each request it prints a line of JSON with the reply, the text and the HTML of the outputs, and all that the kernel
has published. It answers every prompt with 42.
"""
import json
import queue
import sys
import tempfile
import threading
import uuid
from typing import Any

from jupyter_client import BlockingKernelClient, KernelManager


def outputs(client: BlockingKernelClient, request_id: str) -> dict[str, Any]:
    """Returns the text and the HTML of the outputs of a request, once the kernel is idle."""
    text, html = '', ''
    published = []
    while True:
        message = client.get_iopub_msg(timeout=120)
        content = message['content']
        published.append({'Kind': message['msg_type'], 'Metadata': message['metadata'], 'Content': content})
        if message['parent_header'].get('msg_id') != request_id:
            continue
        if content.get('execution_state') == 'idle':
            return {'Text': text, 'HTML': html, 'Published': published}
        data = content.get('data', {})
        text += content.get('text', '') + '\n'.join(content.get('traceback', []))
        text += ('[png] ' if 'image/png' in data else '') + data.get('text/plain', '')
        html += data.get('text/html', '')


def answer_prompts(client: BlockingKernelClient, done: threading.Event) -> None:
    while not done.is_set():
        try:
            client.get_stdin_msg(timeout=0.2)
        except queue.Empty:
            continue
        client.input('42')


# A cell shows live controls only if its kernel has an ID, which GoNB reads from the name of this file.
folder = tempfile.TemporaryDirectory()
manager = KernelManager(kernel_name=sys.argv[1], connection_file=f'{folder.name}/kernel-{uuid.uuid4()}.json')
manager.start_kernel(stdout=sys.stderr)
client = manager.client()
client.start_channels()
done = threading.Event()
prompts = threading.Thread(target=answer_prompts, args=(client, done))
prompts.start()
try:
    client.wait_for_ready(timeout=120)
    for line in sys.stdin:
        request = json.loads(line)
        channel = client.control_channel if request.get('Control') else client.shell_channel
        receive = client.get_control_msg if request.get('Control') else client.get_shell_msg
        message = client.session.msg(request['Kind'], request['Content'], metadata=request.get('Metadata'))
        channel.send(message)
        request_id = message['header']['msg_id']
        try:
            answer = {}
            if request['Kind'].endswith('_request'):  # the messages of a comm get no reply
                reply = receive(timeout=120)
                while reply['parent_header']['msg_id'] != request_id:
                    reply = receive(timeout=120)
                answer = {'Kind': reply['msg_type'], 'Content': reply['content']}
            publishes_state = not request.get('Control') and request['Kind'] != 'fence_request'
            if request.get('Outputs', publishes_state):
                answer.update(outputs(client, request_id))
        except queue.Empty:
            answer = {'Kind': 'no reply'}
        print(json.dumps(answer), flush=True)
finally:
    done.set()
    prompts.join()
    client.stop_channels()
    manager.shutdown_kernel()
    folder.cleanup()
