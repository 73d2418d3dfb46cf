"""Tests the kernel with Jupyter's own suite, jupyter console, papermill and SSH. TestLongClients runs it."""
import json
import os
import pathlib
import queue
import socket
import subprocess
import sys
import tempfile
import time
import unittest

import jupyter_client
import jupyter_kernel_test
import nbformat
import papermill
import pexpect

TIMEOUT = 120  # a cell is compiled, perhaps on a busy machine
jupyter_kernel_test.TIMEOUT = TIMEOUT


class Protocol(jupyter_kernel_test.KernelTests):
    kernel_name = 'fence'
    language_name = 'go'
    file_extension = '.go'
    code_hello_world = 'fmt.Println("hello, world")'
    code_stderr = 'log.Print("a remark")'
    code_generate_error = 'undefinedName'
    code_display_data = [{'code': 'nb.Say("a *word*")', 'mime': 'text/plain'}]
    code_inspect_sample = 'study.Sweep'
    completion_samples = [{'text': 'study.Sw', 'matches': {'Sweep', 'SweepFamily'}}]
    complete_code_samples = ['1', 'func f() {\n}']
    incomplete_code_samples = ['func f() {', 'x := `text']
    invalid_code_samples = ['x := := 1']
    code_execute_result = [{'code': '1+2+3', 'result': '6'}]
    code_history_pattern = '1?2*'
    supported_history_operations = ('tail', 'range', 'search')

    def execute_helper(self, code: str, **options: bool) -> tuple[dict, list[dict]]:
        return super().execute_helper(code, timeout=TIMEOUT, **options)

    def test_interrupt_request(self) -> None:
        """The delays fall into goimports, the build and the program."""
        for delay in 0.02, 0.1, 0.3, 3:
            self.flush_channels()
            self.kc.execute(f'_ = {delay}\ntime.Sleep(time.Hour)')
            time.sleep(delay)
            reply = self.interrupt()
            self.assertEqual(reply['traceback'][0], 'The cell was interrupted.', delay)

    def interrupt(self) -> dict:
        """Returns the reply of the cell. An interrupt between two tools stops neither, so it is repeated."""
        for _ in range(TIMEOUT):
            self.kc.control_channel.send(self.kc.session.msg('interrupt_request', {}))
            self.assertEqual(self.kc.get_control_msg(timeout=TIMEOUT)['content'], {'status': 'ok'})
            try:
                return self.get_non_kernel_info_reply(timeout=1)['content']
            except queue.Empty:
                pass
        self.fail('the cell goes on')


class Console(unittest.TestCase):
    def test_session(self) -> None:
        """Starts the console as the manual says, with private sockets."""
        console = pexpect.spawn('bash', ['-c', os.environ['CONSOLE_COMMAND']], encoding='utf-8', timeout=TIMEOUT,
                                dimensions=(40, 120))
        self.addCleanup(console.close)
        transcript = ''
        for keys, shown in [
            ('', r'In \['),
            ('n := 6\r', r'In \[\S*m2\x1b'),
            ('for range 3 {\r', r'\.\.\.:'),
            ('n *= 11\r}\r', r'In \[\S*m3\x1b'),
            ('n\r', '7986'),
            ('strings.ToV\t', 'alidUTF8'),
            ('("a", "") + "z"\r', 'az'),
            (os.environ['SOCKETS_CELL'] + '\r', '5 sockets'),
        ]:
            console.send(keys)
            console.expect(shown)
            transcript += console.before
            time.sleep(1)  # the console drops keys while it sets up its prompt
        console.sendeof()
        console.expect('really want to exit')
        console.send('y\r')
        console.expect(pexpect.EOF)
        self.assertNotRegex(transcript + console.before, 'No lexer|did not respond|Traceback')

    def test_default_transport(self) -> None:
        console = pexpect.spawn('jupyter console --kernel fence', encoding='utf-8', timeout=TIMEOUT)
        self.addCleanup(console.close)
        console.expect(r'In \[')
        console.send('!echo $((6 * 7))z\r')
        console.expect('42z')
        time.sleep(1)
        console.sendeof()
        console.expect('really want to exit')
        console.send('y\r')
        console.expect(pexpect.EOF)


class Tunnel(unittest.TestCase):
    def test_same_user(self) -> None:
        """Reaches the kernel through an SSH server that runs as the owner of its connection file."""
        user, as_user = os.getuid() or 60001, []
        folder = self.enterContext(tempfile.TemporaryDirectory(dir='/tmp'))
        os.chown(folder, user, -1)
        if os.getuid() == 0:  # root may always connect, so the tunnel gets an account in its own view of /etc/passwd
            pathlib.Path(folder, 'passwd').write_text(f'tester:*:{user}:{user}::{folder}:/bin/sh\n')
            as_user = ['unshare', '--mount', 'sh', '-c', f'mount --bind {folder}/passwd /etc/passwd && exec "$@"', 'sh',
                       'setpriv', f'--reuid={user}', f'--regid={user}', '--clear-groups']
        manager = jupyter_client.KernelManager(kernel_name='fence', connection_file=f'{folder}/kernel.json')
        manager.write_connection_file()
        os.chown(manager.connection_file, user, -1)
        # start_kernel would replace the file.
        kernel = subprocess.Popen([*manager.kernel_spec.argv[:-1], manager.connection_file])
        self.addCleanup(kernel.wait)
        self.addCleanup(kernel.terminate)
        subprocess.run([*as_user, 'ssh-keygen', '-q', '-N', '', '-f', f'{folder}/key'], check=True)
        info, forwards = manager.get_connection_info(), []
        for name in [name for name in info if name.endswith('_port')]:
            with socket.create_server(('127.0.0.1', 0)) as free:
                forwards.append(f'-L127.0.0.1:{free.getsockname()[1]}:127.0.0.1:{info[name]}')
                info[name] = free.getsockname()[1]
        server = (f'{sys.prefix}/bin/sshd -i -f /dev/null -h {folder}/key -o StrictModes=no '
                  f'-o AuthorizedKeysFile={folder}/key.pub')
        tunnel = subprocess.Popen([*as_user, 'ssh', '-N', '-F/dev/null', f'-i{folder}/key', f'-oProxyCommand={server}',
                                   '-oStrictHostKeyChecking=no', '-oUserKnownHostsFile=/dev/null', '-oBatchMode=yes',
                                   *forwards, 'localhost'], env={**os.environ, 'SHELL': '/bin/sh'})
        self.addCleanup(tunnel.wait)
        self.addCleanup(tunnel.terminate)
        client = jupyter_client.BlockingKernelClient()
        client.load_connection_info(info)
        client.start_channels(hb=False)
        self.addCleanup(client.stop_channels)
        client.wait_for_ready(timeout=TIMEOUT)
        messages: list[dict] = []
        client.execute_interactive('!echo $((6 * 7))', output_hook=messages.append, timeout=TIMEOUT)
        self.assertIn('42\n', [message['content'].get('text') for message in messages])


class Papermill(unittest.TestCase):
    def execute(self, *cells: str) -> nbformat.NotebookNode:
        notebook = nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell(code) for code in cells])
        notebook.metadata.kernelspec = {'name': 'fence', 'language': 'go', 'display_name': 'Go (Fence)'}
        nbformat.write(notebook, 'in.ipynb')
        return papermill.execute_notebook('in.ipynb', 'out.ipynb', progress_bar=False)

    def test_figure(self) -> None:
        notebook = self.execute('t := study.Sweep("margin=0s..2s/250ms")', 't.Plot("margin", "abort_pct")')
        self.assertIn('image/png', json.dumps(notebook.cells[1].outputs))

    def test_failure_gives_its_reason(self) -> None:
        with self.assertRaisesRegex(papermill.PapermillExecutionError, 'broken'):
            self.execute('log.Fatal("bro" + "ken")')


if __name__ == '__main__':
    unittest.main()
