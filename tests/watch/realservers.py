# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The distribution's Prometheus and Alertmanager, unpacked but not installed, and a mail server."""
import email
import email.policy
import http.server
import json
import logging
import os
import pathlib
import platform
import socket
import ssl
import subprocess
import sys
import tempfile
import threading
import urllib.parse

from watchrig import fetch, stop, wait_for

MOUNT_NAMESPACE = ["unshare", "--mount"] + (["--map-root-user"] if os.getuid() else [])


def skip(reason):
    print(f"not run: {reason}")
    sys.exit(77)


try:
    from aiosmtpd.controller import Controller
    from aiosmtpd.smtp import AuthResult
except ImportError:
    skip("python3-aiosmtpd is not installed")


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return probe.getsockname()[1]


def unpacked_packages():
    """Returns the folder that holds usr/bin/prometheus. It is cached between runs."""
    release = platform.freedesktop_os_release().get("VERSION_CODENAME", "unknown")
    cache = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache", "binome-ci")
    image = cache / f"monitoring-{release}"
    if image.exists():
        return image
    cache.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=cache) as work:
        try:
            # promtool is a package of its own since Debian 13.
            separate = subprocess.check_output(["apt-cache", "pkgnames", "promtool"], text=True).split()
            downloads = pathlib.Path(__file__).resolve().parents[1] / "realpair/downloads.sh"
            subprocess.run(["bash", "-c", 'source "$0"; with_retries apt-get download "$@"', downloads,
                            "prometheus", "prometheus-alertmanager", *separate],
                           cwd=work, check=True, capture_output=True)
        except (OSError, subprocess.CalledProcessError) as error:
            skip(f"the distribution's packages cannot be fetched: {error}")
        for package in pathlib.Path(work).glob("*.deb"):
            subprocess.run(["dpkg-deb", "-x", package, f"{work}/image"], check=True)
        os.rename(f"{work}/image", image)
    return image


def start_daemon(cleanup, command, log):
    with log.open("w") as output:
        environment = {"PATH": os.environ["PATH"]}
        cleanup.callback(stop, subprocess.Popen(command, stdout=output, stderr=output, env=environment))


class Alertmanager:
    def __init__(self, cleanup, image, folder, webhook):
        # Debian's build reads its templates from /usr/share, so it gets a mount namespace.
        if subprocess.run([*MOUNT_NAMESPACE, "true"], check=False).returncode != 0:
            skip("mount namespaces are refused here")
        self.address = f"127.0.0.1:{free_port()}"
        config = folder / "alertmanager.yml"
        config.write_text(json.dumps({
            "route": {"receiver": "hook", "group_by": ["..."], "group_wait": "0s", "group_interval": "1s"},
            "receivers": [{"name": "hook", "webhook_configs": [{"url": webhook}]}]}))
        start_daemon(cleanup, [
            *MOUNT_NAMESPACE, "sh", "-c", 'mount --bind "$0/usr/share" /usr/share && exec "$@"', image,
            image / "usr/bin/prometheus-alertmanager", f"--config.file={config}", "--cluster.listen-address=",
            f"--storage.path={folder}/alertmanager", f"--web.listen-address={self.address}"],
            folder / "alertmanager.log")
        wait_for(lambda: fetch(f"http://{self.address}/-/ready"), "Alertmanager")

    def firing(self, name):
        alerts = json.loads(fetch(f"http://{self.address}/api/v2/alerts"))
        return [alert for alert in alerts if alert["labels"]["alertname"] == name]


class Prometheus:
    def __init__(self, cleanup, image, folder, target, rules):
        self.address = f"127.0.0.1:{free_port()}"
        config = folder / "prometheus.yml"
        config.write_text(json.dumps({
            "global": {"scrape_interval": "1s", "evaluation_interval": "1s"},
            "rule_files": [str(rules)],
            "scrape_configs": [{"job_name": "binome", "static_configs": [{"targets": [target]}]}]}))
        start_daemon(cleanup, [image / "usr/bin/prometheus", f"--config.file={config}",
                               f"--storage.tsdb.path={folder}/prometheus", f"--web.listen-address={self.address}"],
                     folder / "prometheus.log")
        wait_for(lambda: fetch(f"http://{self.address}/-/ready"), "Prometheus")

    def query(self, expression):
        reply = fetch(f"http://{self.address}/api/v1/query?" + urllib.parse.urlencode({"query": expression}))
        return json.loads(reply)["data"]["result"]


class TokenServer(http.server.ThreadingHTTPServer):
    """An OAuth 2 token endpoint for the client "binome" and the scope of Microsoft 365."""
    TOKEN = "eyJ0." * 130  # too long for the AUTH command itself, as real tokens are

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            form = dict(urllib.parse.parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
            valid = form == {"grant_type": "client_credentials", "client_id": "binome", "client_secret": self.server.secret,
                             "scope": "https://outlook.office365.com/.default"}
            token = {"token_type": "Bearer", "expires_in": 3599, "access_token": self.server.TOKEN}
            body = json.dumps(token if valid else {"error": "invalid_client", "received": form}).encode()
            self.send_response(200 if valid else 401)
            self.send_header("Content-Length", len(body))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_):
            pass

    def __init__(self, cleanup, tls, secret):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.secret = secret
        self.url = f"https://127.0.0.1:{self.server_port}/token"
        threading.Thread(target=self.serve_forever, daemon=True).start()
        cleanup.callback(self.shutdown)


class MailServer:
    """Requires a login and TLS, with STARTTLS on one port and from the start on another."""

    def __init__(self, cleanup, folder, user, password):
        logging.getLogger("mail.log").disabled = True
        self.certificate = folder / "certificate.pem"
        key = folder / "certificate.key"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                        "-subj", "/CN=mail", "-addext", "subjectAltName=IP:127.0.0.1", "-days", "2",
                        "-keyout", key, "-out", self.certificate], check=True, capture_output=True)
        context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        context.load_cert_chain(self.certificate, key)
        self.login = (user.encode(), password.encode())
        self.mails = []
        self.tokens = TokenServer(cleanup, context, password)
        self.starttls_port = self.listen(cleanup, tls_context=context, require_starttls=True)
        self.tls_port = self.listen(cleanup, ssl_context=context, auth_require_tls=False)
        self.plain_port = self.listen(cleanup, auth_require_tls=False)

    def listen(self, cleanup, **options):
        controller = Controller(self, hostname="127.0.0.1", port=free_port(), server_hostname="mail",
                                ready_timeout=60, authenticator=self.authenticate, **options)
        controller.start()
        cleanup.callback(controller.stop)
        return controller.port

    def authenticate(self, _server, _session, _envelope, _mechanism, data):
        return AuthResult(success=(data.login, data.password) == self.login, handled=False)

    async def auth_XOAUTH2(self, server, _arguments):
        expected = f"user=binome@example.org\1auth=Bearer {self.tokens.TOKEN}\1\1".encode()
        return AuthResult(success=await server.challenge_auth("") == expected, handled=False)

    async def handle_DATA(self, _server, session, envelope):
        if not session.authenticated:
            return "530 Authentication required"
        self.mails.append(email.message_from_bytes(envelope.content, policy=email.policy.strict))
        return "250 OK"
