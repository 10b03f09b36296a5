"""The typed client's example, and what it and the Python client say about wrong settings. check.sh runs this."""

import os
import shutil
import socket
import ssl
import subprocess
import threading
import unittest
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

from trimtab import NoAnswerError
from trimtab._api import Api

HOME = Path(__file__).parents[2]


def run(*command, **variables):
    return subprocess.run(
        command, env=os.environ | variables, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT
    )


def maven(*arguments):
    """What it installs goes into a repository of its own."""
    own, users = Path("maven").absolute(), Path.home() / ".m2/repository"
    return run(HOME / "mvnw", "-B", "-q", f"-Dmaven.repo.local={own}", f"-Dmaven.repo.local.tail={users}", *arguments)


class OtherProgram(BaseHTTPRequestHandler):
    """Answers GET and PATCH with an error page, and hangs up after a POST."""

    def do_POST(self):
        self.server.posts += 1


class TlsAlert(BaseHTTPRequestHandler):
    """Answers plain HTTP as a port with TLS does."""

    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.wfile.write(b"\x15\x03\x03\x00\x02\x02\x50")

    def do_PATCH(self):
        self.do_GET()


class ConnectionsTest(unittest.TestCase):
    def serve(self, tls=None, handler=OtherProgram):
        server = HTTPServer(("127.0.0.1", 0), handler)
        server.posts = 0
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server

    def assert_one_sentence_for_wrong_settings(self, *command):
        folder = self.id()
        self.assertEqual(run(HOME / "deploy/make-secrets.sh", folder, "trimtab", "test").returncode, 0)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(f"{folder}/server/tls.crt", f"{folder}/server/tls.key")
        other = {"TRIMTAB_SERVER": f"https://localhost:{self.serve(tls).server_port}"}
        only_tls = {"TRIMTAB_SERVER": f"http://127.0.0.1:{self.serve(handler=TlsAlert).server_port}"}
        closed = self.enterContext(socket.socket())
        closed.bind(("127.0.0.1", 0))
        for variables, expected in [
            ({"TRIMTAB_TOKEN": "wrong"}, "does not accept"),
            ({"TRIMTAB_SERVER": "localhost"}, "such as https://"),
            ({"TRIMTAB_SERVER": f"http://127.0.0.1:{closed.getsockname()[1]}"}, "no (node|server) answers"),
            ({"TRIMTAB_CA_FILE": "missing.pem"}, "missing.pem"),
            (only_tls, "scheme and port"),
            (other, "certificate is not trusted"),
            (other | {"TRIMTAB_CA_FILE": f"{folder}/server/ca.crt"}, "not from Trimtab"),
        ]:
            with self.subTest(expected):
                done = run(*command, **variables)
                self.assertRegex(done.stdout, rf"\A.*{expected}.*\n\Z")
                self.assertEqual(done.returncode, 1)

    def test_python(self):
        self.assert_one_sentence_for_wrong_settings("trimtab-mcp", "--check")

    def test_an_action_is_not_sent_again(self):
        server = self.serve()
        url = f"http://127.0.0.1:{server.server_port}"

        with self.assertRaises(NoAnswerError) as failure:
            Api(f"{url},{url}", "token", None, None, None).call("works", "/restart", {})

        self.assertEqual((server.posts, failure.exception.was_sent), (1, True))

    def test_the_typed_example(self):
        [jar] = Path("client").glob("*.jar")
        installed = maven("install:install-file", f"-Dfile={jar}", "-DpomFile=client/typed/pom.xml")
        self.assertEqual(installed.returncode, 0, installed.stdout)
        shutil.copytree(HOME / "examples/slice-rate", "example")
        arguments = "acme berlin video 40000000"

        self.assertRegex(
            maven("-f", "example", "compile", "exec:java", f"-Dexec.args={arguments}").stdout,
            r"transaction \d+\nacme: ",
        )

        rates = run("trimtab", "get", "-t", "acme", "/site[site-id=berlin]/slice[slice-id=video]/mbr").stdout
        self.assertRegex(rates, r"downlink\W+40000000\b")
        self.assertRegex(rates, r"uplink\W+200000000\b")
        libraries = (HOME / "client/typed/target/test-class-path").read_text()
        java = [f"{os.environ['JAVA_HOME']}/bin/java", "-cp", f"example/target/classes:{jar}:{libraries}"]
        self.assert_one_sentence_for_wrong_settings(*java, "com.example.SliceRate", *arguments.split())
