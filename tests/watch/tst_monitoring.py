#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""usage: tst_monitoring.py BIN_FOLDER

Runs `binomectl watch` and `binomectl check` on the training cluster, against a real Prometheus, promtool,
Alertmanager and mail server. The steps share one cluster, so they run in order.
"""
import contextlib
import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time

from realservers import MOUNT_NAMESPACE, Alertmanager, MailServer, Prometheus, free_port, unpacked_packages
from watchrig import Lab, Receiver, Watcher, fetch, stop, wait_for

HERE = pathlib.Path(__file__).resolve().parent
RESOURCES = HERE.parent.parent / "resources/watch"
SECRET = "hunter2"
HOOK, REFUSING, HANGING = f"/{SECRET}/hook", f"/{SECRET}/refusing", f"/{SECRET}/hanging"


def expect(actual, expected):
    assert actual == expected, f"expected {expected!r}, got {actual!r}"


class Scenario:
    def __init__(self, cleanup, programs, folder):
        self.cleanup, self.programs, self.folder = cleanup, programs, folder
        self.image = unpacked_packages()
        self.receiver = Receiver(cleanup)
        self.alertmanager = Alertmanager(cleanup, self.image, folder, self.receiver.url("/alertmanager"))
        self.mail = MailServer(cleanup, folder, "binome", SECRET)
        self.metrics_address = f"127.0.0.1:{free_port()}"
        self.prometheus = Prometheus(cleanup, self.image, folder, self.metrics_address, RESOURCES / "binome.rules.yml")
        self.lab = Lab(cleanup, programs, folder / "lab")
        (folder / "secret").write_text(SECRET + "\n")
        (folder / "hook-url").write_text(self.receiver.url(HOOK) + "\n")
        self.watcher = Watcher(cleanup, programs, folder, self.config())
        self.on_full_disk = None

    def mail_target(self, **changes):
        target = {"type": "mail", "server": "127.0.0.1", "port": self.mail.starttls_port, "user": "binome",
                  "passwordFile": "secret", "caFile": str(self.mail.certificate), "from": "binome@example.org",
                  "to": ["ops@example.org", "night@example.org"], **changes}
        return {key: value for key, value in target.items() if value is not None}

    def config(self):
        url = self.receiver.url
        return {
            "language": "fr",
            "clusters": [{"profile": str(self.lab.profile)}],
            "targets": [
                {"name": "hanging", "type": "webhook", "url": url(HANGING), "timeoutSeconds": 300},
                {"name": "refusing", "type": "webhook", "url": url(REFUSING)},
                {"type": "webhook", "urlFile": "hook-url", "tokenFile": "secret"},
                {"type": "alertmanager", "url": f"http://{self.alertmanager.address}/"},
                {"type": "command", "command": ["/bin/sh", "-c", 'cat >>"$0"', f"{self.folder}/command.jsonl"]},
                {"type": "ntfy", "url": url("/ntfy"), "topicFile": "secret"},
                *({"type": name, "url": url(f"/{name}")} for name in ("gotify", "slack", "teams")),
                self.mail_target()],
            "heartbeat": {"url": url("/heartbeat"), "intervalSeconds": 1},
            "metrics": {"listen": self.metrics_address, "file": f"{self.folder}/binome.prom"}}

    def with_own_credentials(self, lab):
        """A cluster entry whose key has a passphrase, and whose host keys are given as fingerprints."""
        profile = json.loads(lab.profile.read_text())
        key = shutil.copy(profile["machines"][0]["identityFile"], self.folder / "ssh-key")
        subprocess.run(["ssh-keygen", "-q", "-p", "-P", "", "-N", SECRET, "-f", key], check=True, capture_output=True)
        known = subprocess.check_output(["ssh-keygen", "-lf", profile["machines"][0]["knownHostsFile"]], text=True)
        for machine in profile["machines"]:
            del machine["identityFile"], machine["knownHostsFile"]
        (self.folder / "profile.json").write_text(json.dumps(profile))
        return {"profile": f"{self.folder}/profile.json", "identityFile": str(key),
                "passwordFile": f"{self.folder}/secret", "hostKeys": re.findall(r"SHA256:\S+", known)}

    def promtool(self, *words, text=None):
        done = subprocess.run([self.image / "usr/bin/promtool", *words], input=text, text=True,
                              capture_output=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr

    def metrics(self):
        return fetch(f"http://{self.metrics_address}/metrics")

    def alerts(self, path=HOOK):
        """Returns the alerts about the cluster. A kill during a delivery may repeat one with the same id."""
        return list({body["id"]: body for body in self.receiver.bodies(path) if body["cluster"]}.values())

    def open_incidents(self):
        last = {alert["incident"]: alert for alert in self.alerts()}
        return {incident: alert for incident, alert in last.items() if alert["event"] != "ended"}

    def check(self, *options):
        return self.watcher.ctl("check", self.lab.profile, *options)

    def rules_pass_their_tests(self):
        self.promtool("check", "rules", RESOURCES / "binome.rules.yml")
        self.promtool("test", "rules", HERE / "rules.test.yml")

    def every_target_accepts_a_test(self):
        done = self.watcher.ctl("watch", self.watcher.config, "--test")
        assert done.returncode == 0, done.stdout + done.stderr
        title = "Message de test de Binôme"
        expect([mail["Subject"] for mail in self.mail.mails], [title])
        expect([alert["annotations"]["summary"] for alert in self.alertmanager.firing("BinomeTest")], [title])
        expect(json.loads((self.folder / "command.jsonl").read_text())["title"], title)
        for path in (HOOK, "/ntfy", "/gotify", "/slack", "/teams"):
            assert title in json.dumps(self.receiver.bodies(path), ensure_ascii=False), path
        hook = next(request for request in self.receiver.requests if request["path"] == HOOK)
        expect(hook["headers"]["Authorization"], f"Bearer {SECRET}")
        expect(len(self.receiver.bodies("/heartbeat")), 1)

    def mail_requires_verified_tls_and_the_right_password(self):
        folder = self.folder / "mail"
        secret = str(self.folder / "secret")
        targets = [
            self.mail_target(name="tls", passwordFile=secret, security="tls", port=self.mail.tls_port),
            self.mail_target(name="untrusted", passwordFile=secret, caFile=None),
            self.mail_target(name="no-starttls", passwordFile=secret, port=self.mail.plain_port),
            self.mail_target(name="wrong-password", passwordFile=str(self.folder / "hook-url"))]
        other = Watcher(self.cleanup, self.programs, folder, {"clusters": self.config()["clusters"], "targets": targets})
        done = other.ctl("watch", other.config, "--test")
        print(done.stdout)
        expect(done.returncode, 1)
        expect([line.split(": ")[1] for line in done.stdout.splitlines()], ["test sent"] + 3 * ["test failed"])
        expect(len(self.mail.mails), 2)
        self.mail.mails.clear()

    def mail_logs_in_with_oauth(self):
        oauth = {"user": None, "passwordFile": None, "oauthTokenUrl": self.mail.tokens.url, "oauthClientId": "binome",
                 "oauthClientSecretFile": str(self.folder / "secret")}
        cases = {"test sent": {}, "invalid_client": {"oauthClientId": "other"}, "535": {"user": "other@example.org"},
                 "certificate": {"caFile": None}}
        targets = [self.mail_target(name=str(i), **(oauth | change)) for i, change in enumerate(cases.values())]
        other = Watcher(self.cleanup, self.programs, self.folder / "oauth",
                        {"clusters": self.config()["clusters"], "targets": targets})
        done = other.ctl("watch", other.config, "--test")
        print(done.stdout + done.stderr)
        for words, line in zip(cases, done.stdout.splitlines(), strict=True):
            assert words in line and SECRET not in line, line
        expect(len(self.mail.mails), 1)
        self.mail.mails.clear()

    def a_watcher_starts_on_a_full_disk(self):
        """Its alerts are checked after the node failure, which saves the wait."""
        watcher = Watcher(self.cleanup, self.programs, self.folder / "full", {
            "clusters": self.config()["clusters"], "metrics": {},
            "targets": [{"type": "webhook", "url": self.receiver.url("/full")}]})
        watcher.start(*MOUNT_NAMESPACE, "sh", "-ec", """mkdir "$BINOME_DATA"; mount -t tmpfs -o size=4k full "$BINOME_DATA"
            echo >"$BINOME_DATA/filler"; exec "$@" """, "sh")
        wait_for(lambda: "node2: connected" in watcher.log.read_text(), "the watcher on a full disk")
        self.on_full_disk = watcher

    def the_full_disk_and_the_failure_are_announced(self):
        wait_for(lambda: any(alert["subject"] == "node2" for alert in self.alerts("/full")), "the node's alert")
        wait_for(lambda: any(body["type"] == "watcher-storage" for body in self.receiver.bodies("/full")), "the disk's alert")
        stop(self.on_full_disk.process)

    def a_healthy_cluster_raises_nothing(self):
        self.receiver.refused.add(REFUSING)
        self.receiver.hanging.add(HANGING)
        self.watcher.start()
        wait_for(lambda: len(self.prometheus.query('binome_verdict{state="ok"} == 1')) == 3, "three good verdicts")
        self.promtool("check", "metrics", text=self.metrics())
        self.promtool("check", "metrics", text=(self.folder / "binome.prom").read_text())
        wait_for(lambda: len(self.receiver.bodies("/heartbeat")) > 2, "heartbeats")
        wait_for(lambda: not self.prometheus.query("ALERTS"), "the rules to be quiet")
        expect(self.alerts(), [])
        expect(self.watcher.ctl("watch", self.watcher.config).returncode, 1)  # a second watcher
        done = self.check()
        assert done.returncode == 0 and done.stdout.startswith("BINOME OK - "), done.stdout
        expect([line[0] for line in self.check("--checkmk").stdout.splitlines()], ["0"] * 5)
        expect(self.check("--unknown").returncode, 3)

    def a_node_failure_is_announced(self):
        self.lab.run("power-cut", "node2")
        wait_for(lambda: any(alert["subject"] == "node2" for alert in self.alerts()), "the webhook")
        wait_for(lambda: any(body["commonLabels"]["alertname"] == "BinomeIncident"
                             for body in self.receiver.bodies("/alertmanager")), "Alertmanager's notification")
        wait_for(lambda: self.prometheus.query('ALERTS{alertname=~"BinomeServiceDown|BinomeFailoverNotReady"}'), "a rule")
        assert self.check("--only", "failover").returncode in (1, 2)

    def the_dashboard_queries_return_data(self):
        dashboard = json.loads((RESOURCES / "binome.dashboard.json").read_text())
        queries = [target for panel in dashboard["panels"] for target in panel["targets"]]
        for query in queries + dashboard["annotations"]["list"]:
            expression = query["expr"].replace("$cluster", ".*")
            self.prometheus.query(expression)  # raises if it is invalid
            if "binome_replica_age_seconds" not in expression:  # Proxmox VE 4 to 9 only
                wait_for(lambda: self.prometheus.query(expression), expression)

    def a_kill_neither_loses_nor_repeats_an_alert(self):
        stop(self.watcher.process)
        expect(self.alerts(REFUSING) + self.alerts(HANGING), [])
        self.receiver.refused.clear()
        self.receiver.hanging.clear()
        self.watcher.start()
        wait_for(lambda: 'binome_incident_open{' in self.metrics(), "the restarted watcher")
        self.lab.run("boot", "node2")
        wait_for(lambda: not self.open_incidents(), "the end of every incident")
        wait_for(lambda: self.prometheus.query("max(binome_watch_queued_alerts) == 0"), "empty queues")
        alerts = self.alerts()
        print("\n".join(f"{alert['title']}\n{alert['message']}\n" for alert in alerts))
        about_node = [alert["event"] for alert in alerts if alert["subject"] == "node2"]
        expect([event for event in about_node if event != "worsened"], ["opened", "ended"])
        ids = sorted(alert["id"] for alert in alerts)
        for path in (REFUSING, HANGING):
            wait_for(lambda: sorted(alert["id"] for alert in self.alerts(path)) == ids, f"the alerts for {path}")

        def mails():  # on a slow machine, the watcher has also reported the refusing target
            return [mail for mail in self.mail.mails if "refusing" not in mail["Subject"]]

        wait_for(lambda: {mail["Subject"] for mail in mails()} == {alert["title"] for alert in alerts}, "mail")
        expect(mails()[-1].get_content().splitlines(), alerts[-1]["message"].splitlines())
        wait_for(lambda: not self.alertmanager.firing("BinomeIncident"), "Alertmanager to resolve the alerts")

    def a_failover_drill_from_a_console_is_silent(self):
        self.lab.run("down")
        folder = self.folder / "drill"
        lab = Lab(self.cleanup, self.programs, self.folder / "drill-lab")
        console = Watcher(self.cleanup, self.programs, folder / "console", {})
        watcher = Watcher(self.cleanup, self.programs, folder / "watcher", {
            "clusters": [self.with_own_credentials(lab)], "metrics": {"listen": self.metrics_address},
            "targets": [{"type": "webhook", "url": self.receiver.url("/drill")}]})
        watcher.start()
        wait_for(lambda: self.metrics().count('state="ok"} 1') == 3, "three good verdicts")
        done = console.ctl("node", lab.profile, "test-power-loss", "node2", "--yes", "--confirm", "node2",
                           "--reason", "test")
        assert done.returncode == 0, done.stdout + done.stderr
        # The guests of r2 now run on both nodes. That risk is another incident, and stays open.
        wait_for(lambda: not re.search(r'binome_incident_open\{.*subject="node2"', self.metrics()),
                 "the end of the drill's incident")
        assert "planned" in watcher.ctl("incidents", lab.profile).stdout
        expect(self.alerts("/drill"), [])

    def the_watcher_stops_cleanly_and_logged_no_secret(self):
        self.watcher.process.terminate()
        expect(self.watcher.process.wait(), 0)
        log = self.watcher.log.read_text()
        assert "503" in log and SECRET not in log


def main():
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as cleanup:
        scenario = Scenario(cleanup, pathlib.Path(sys.argv[1]).resolve(), pathlib.Path(folder))
        cleanup.callback(lambda: scenario.watcher.log.exists() and print(scenario.watcher.log.read_text()))
        for step in (scenario.rules_pass_their_tests,
                     scenario.every_target_accepts_a_test,
                     scenario.mail_requires_verified_tls_and_the_right_password,
                     scenario.mail_logs_in_with_oauth,
                     scenario.a_watcher_starts_on_a_full_disk,
                     scenario.a_healthy_cluster_raises_nothing,
                     scenario.a_node_failure_is_announced,
                     scenario.the_full_disk_and_the_failure_are_announced,
                     scenario.the_dashboard_queries_return_data,
                     scenario.a_kill_neither_loses_nor_repeats_an_alert,
                     scenario.the_watcher_stops_cleanly_and_logged_no_secret,
                     scenario.a_failover_drill_from_a_console_is_silent):
            started = time.monotonic()
            step()
            print(f"passed in {time.monotonic() - started:.0f} s: {step.__name__}", flush=True)


if __name__ == "__main__":
    main()
