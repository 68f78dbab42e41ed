# SPDX-License-Identifier: Apache-2.0
"""A real Dovecot 2.3 on loopback, whose OAuth2 tokens come from the mock of Microsoft's endpoint.

deploy/deps.sh only unpacks Dovecot, whose paths are compiled in. It therefore runs in its own user and mount
namespaces, with its files laid over /usr.
"""
import contextlib
import imaplib
import pathlib
import ssl
import subprocess
import time
import uuid
from collections.abc import Iterator

from harness import certs, microsoft365, procs

FILES = pathlib.Path(__file__).resolve().parents[2] / ".build/dovecot/usr"
PASSWORD = 'pass "word" \\ä'
CLIENT_SECRET, REFRESH_TOKEN = microsoft365.CLIENT_SECRET, microsoft365.REFRESH_TOKEN
IN_NAMESPACE = ["unshare", "--map-root-user", "--mount", "sh", "-c",
                'mount -t overlay overlay -o "lowerdir=$0:/usr" /usr && '
                'exec unshare --map-user=nobody --map-group=nogroup /usr/sbin/dovecot "$@"', str(FILES)]
CONFIG = """
base_dir = {home}/run
state_dir = {home}/state
log_path = /dev/stderr
listen = {listen}
protocols = imap
default_internal_user = nobody
default_internal_group = nogroup
default_login_user = nobody
ssl = {tls}
ssl_cert = <{cert}
ssl_key = <{key}
auth_mechanisms = {mechanisms}
auth_failure_delay = 0
mail_location = maildir:{home}/mail/%u
mail_fsync = never
passdb {{
  driver = oauth2
  mechanisms = xoauth2 oauthbearer
  args = {home}/oauth2.conf
}}
passdb {{
  driver = passwd-file
  mechanisms = plain login
  args = {home}/users
}}
userdb {{
  driver = static
  args = uid=nobody gid=nogroup home={home}/mail/%u allow_all_users=yes
}}
service anvil {{
  chroot =
  unix_listener anvil-auth-penalty {{
    mode = 0
  }}
}}
service imap-login {{
  chroot =
  inet_listener imap {{
    port = {port}
  }}
  inet_listener imaps {{
    port = {tls_port}
  }}
}}
"""


def unavailable() -> str:
    """Says why Dovecot cannot run here, or returns ""."""
    done = subprocess.run([*IN_NAMESPACE, "--version"], capture_output=True, text=True)
    return "" if done.stdout.startswith("2.3.") else (
        "needs user namespaces, and Dovecot 2.3 from `deploy/deps.sh test`: " + done.stdout + done.stderr)


class Dovecot:
    """Has the accounts "alerts" and "oauth". `tokens` lists the valid access tokens."""

    def __init__(self, *addresses: str) -> None:
        """It listens on loopback and on these addresses."""
        self.listen = ", ".join(["127.0.0.1", *addresses])
        self.home = pathlib.Path(procs.directory("wf-dovecot-"))
        authority = certs.Authority(str(self.home / "ca"))
        self.ca, (self.cert, self.key) = authority.ca, authority.issue("mail", addresses=addresses)
        self.port, self.tls_port = procs.free_ports(2)
        self.url, self.starttls_url = f"imaps://localhost:{self.tls_port}", f"imap://127.0.0.1:{self.port}"
        oauth = microsoft365.TokenEndpoint()
        self.tokens, self.token_url = oauth.tokens, oauth.url
        (self.home / "users").write_text("".join(f"{user}:{{PLAIN}}{PASSWORD}\n" for user in ("alerts", "oauth")))
        (self.home / "oauth2.conf").write_text(
            f"introspection_url = http://127.0.0.1:{oauth.server_port}/introspect\n"
            "introspection_mode = post\nactive_attribute = active\nactive_value = true\n")
        self.start()

    def start(self, mechanisms: str = "plain xoauth2", tls: str = "yes") -> None:
        config = self.home / "dovecot.conf"
        config.write_text(CONFIG.format(mechanisms=mechanisms, tls=tls, **vars(self)))
        self.process = procs.Process([*IN_NAMESPACE, "-F", "-c", str(config)], str(self.home / "log"))
        end = time.monotonic() + 60
        while self.process.alive() and time.monotonic() < end:
            with contextlib.suppress(OSError), imaplib.IMAP4("127.0.0.1", self.port, timeout=20):
                return
            time.sleep(0.1)
        raise OSError("Dovecot did not start:\n" + self.process.tail())

    def stop(self) -> None:
        self.process.stop()

    @contextlib.contextmanager
    def client(self, user: str = "alerts") -> Iterator[imaplib.IMAP4]:
        tls = ssl.create_default_context(cafile=self.ca)
        with imaplib.IMAP4_SSL("127.0.0.1", self.tls_port, ssl_context=tls, timeout=60) as imap:
            imap.authenticate("PLAIN", lambda _: f"\0{user}\0{PASSWORD}".encode())
            yield imap

    def deliver(self, *subjects: str, body: str = "\nSee the device.", sender: str = "UPS <ups@example.com>",
                user: str = "alerts", folder: str = "INBOX", age: int = 0, flags: str = "") -> None:
        """body begins with further headers."""
        with self.client(user) as imap:
            for subject in subjects:
                text = f"From: {sender}\nSubject: {subject}\nMessage-ID: <{uuid.uuid4()}@example.com>\n{body}\n"
                status, words = imap.append(folder, flags, time.time() - age, text.encode())
                if status != "OK":
                    raise OSError(words)

    def renumber(self) -> None:
        """Deletes the UID lists and indexes of the stopped server, so that its folders get a new UIDVALIDITY."""
        for pattern in "dovecot-uidlist", "dovecot*.index*":
            for path in (self.home / "mail").rglob(pattern):
                path.unlink()
