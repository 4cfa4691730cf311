// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"

using namespace Core;
using namespace Testing;

class TstDrbdScripts : public QObject
{
    Q_OBJECT

private slots:
    void drbdScript_data() { addShells(); }
    void drbdScript();
    void drbdNamesScript_data() { addShells(); }
    void drbdNamesScript();
    void drbdNamesScriptFailsWithItsCommand_data() { addShells(); }
    void drbdNamesScriptFailsWithItsCommand();
    void drbdConfigScript_data() { addShells(); }
    void drbdConfigScript();
    void drbdSecretStaysOnTheMachine_data();
    void drbdSecretStaysOnTheMachine();
    void drbdSecretWithAnOpenQuote();
    void onlyIncludedFilesAreRead();
    void drbdGenerationsScript_data() { addShells(); }
    void drbdGenerationsScript();
    void drbdLogScript_data() { addShells(); }
    void drbdLogScript();
};

void TstDrbdScripts::drbdScript()
{
    QFETCH(QString, shell);
    const Box box;
    QVERIFY(box.run(QStringLiteral("drbd"), shell).exitCode != 0);
    box.write(QStringLiteral("/proc/drbd"), "version: 8.3.13 (api:88/proto:86-96)\n");
    QCOMPARE(box.run(QStringLiteral("drbd"), shell).output,
             QByteArray("version: 8.3.13 (api:88/proto:86-96)\n"));
}

void TstDrbdScripts::drbdNamesScript()
{
    QFETCH(QString, shell);
    const Box box;
    box.command(QStringLiteral("drbdadm"),
                "case \"$*\" in\n"
                "sh-resources) echo 'reed *';;\n"
                "'sh-minor reed') echo 0; echo 1;;\n"
                "'sh-minor *') echo 7;;\n"
                "'sh-ip reed') echo 10.9.0.11;;\n"
                "*) exit 10;;\n"
                "esac\n");
    const Run run = box.run(QStringLiteral("drbd-names"), shell);
    QCOMPARE(run.exitCode, 0);
    QCOMPARE(run.output, QByteArray("reed 0 10.9.0.11\nreed 1 10.9.0.11\n* 7 \n"));
    const Patch patch = patchOf(answer(QStringLiteral("drbd-names"), run.output));
    QCOMPARE(valueOf<DrbdNames>(patch)->size(), 3);
}

void TstDrbdScripts::drbdNamesScriptFailsWithItsCommand()
{
    QFETCH(QString, shell);
    const Box box;
    box.command(QStringLiteral("drbdadm"), "echo 'drbd.conf:3: Parse error' >&2; exit 10\n");
    const Run run = box.run(QStringLiteral("drbd-names"), shell);
    QCOMPARE(run.exitCode, 10);
    QCOMPARE(run.errors, QByteArray("drbd.conf:3: Parse error\n"));
}

void TstDrbdScripts::drbdConfigScript()
{
    QFETCH(QString, shell);
    const Box box;
    const QString probe = QStringLiteral("drbd-config");
    QCOMPARE(box.run(probe, shell).exitCode, 1);
    box.write(QStringLiteral("/etc/drbd.conf"), "include \"drbd.d/*.res\";\n");
    box.write(QStringLiteral("/etc/drbd.d/a reed.res"), "resource reed {\n protocol C; }\n");
    const Run run = box.run(probe, shell);
    QCOMPARE(run.exitCode, 0);
    QCOMPARE(run.output,
             QByteArray("#binome-file /etc/drbd.conf\ninclude \"drbd.d/*.res\";\n"
                        "#binome-file /etc/drbd.d/a reed.res\nresource reed {\n protocol C; }\n"));
    const Patch patch = patchOf(answer(probe, run.output));
    QCOMPARE(valueOf<DrbdConfig>(patch)->resources.size(), 1);
}

void TstDrbdScripts::onlyIncludedFilesAreRead()
{
    const Box box;
    box.write(QStringLiteral("/etc/drbd.conf"),
              "include \"drbd.d/*.res\"; # include \"drbd.d/*\";\n");
    box.write(QStringLiteral("/etc/drbd.d/linstor.res"),
              "include\n \"/var/lib/linstor.d/*.res\";\n");
    box.write(QStringLiteral("/etc/drbd.d/tls.key"), "hush\n");
    box.write(QStringLiteral("/var/lib/linstor.d/auth.json"), "hush\n");
    box.write(QStringLiteral("/var/lib/linstor.d/pm-1.res"), "resource pm-1 { }\n");
    const QString probe = QStringLiteral("drbd-config");
    const Run run = box.run(probe, QStringLiteral("dash"));
    QVERIFY2(!run.output.contains("hush"), run.output.constData());
    QCOMPARE(valueOf<DrbdConfig>(patchOf(answer(probe, run.output)))->resources.size(), 1);
}

void TstDrbdScripts::drbdSecretStaysOnTheMachine_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::newRow("plain") << QByteArray("net { shared-secret hush; after-sb-2pri x; }\n");
    QTest::newRow("quoted") << QByteArray("net { shared-secret \"hush; hush\"; after-sb-2pri x; }");
    QTest::newRow("below") << QByteArray("net { shared-secret\n \"hush\"\n; after-sb-2pri x; }\n");
    QTest::newRow("comment") << QByteArray(" # shared-secret hush\nafter-sb-2pri x;\n");
    QTest::newRow("twice") << QByteArray(
        "shared-secret hush; shared-secret \"hush\"; after-sb-2pri x;\n");
}

void TstDrbdScripts::drbdSecretStaysOnTheMachine()
{
    QFETCH(QByteArray, text);
    const Box box;
    box.write(QStringLiteral("/etc/drbd.conf"), text);
    const Run run = box.run(QStringLiteral("drbd-config"), QStringLiteral("dash"));
    QVERIFY2(!run.output.contains("hush"), run.output.constData());
    QVERIFY2(run.output.contains("after-sb-2pri x;"), run.output.constData());
}

// A quote that never closes hides the rest of the file rather than the end of the secret.
void TstDrbdScripts::drbdSecretWithAnOpenQuote()
{
    const Box box;
    box.write(QStringLiteral("/etc/drbd.conf"), "shared-secret \"hush;\nhush;\n");
    const Run run = box.run(QStringLiteral("drbd-config"), QStringLiteral("dash"));
    QVERIFY2(run.output.contains("shared-secret \"***\""), run.output.constData());
    QVERIFY2(!run.output.contains("hush"), run.output.constData());
}

void TstDrbdScripts::drbdGenerationsScript()
{
    QFETCH(QString, shell);
    const Box box;
    box.command(QStringLiteral("drbdadm"),
                "case \"$*\" in\n"
                "sh-resources) echo 'reed oboe horn';;\n"
                "'get-gi reed') echo A:B:C:D:1:0; echo E:F:0:0:1;;\n"
                "'sh-minor reed'|'sh-minor horn') echo 3; echo 4;;\n"
                // DRBD 9 with two peers
                "'get-gi horn') echo A:1:0:0:1 A:2:0:0:1 B:3:0:0:1 B:4:0:0:1;;\n"
                "*) echo 'No valid meta data found'; exit 255;;\n"
                "esac\n");
    const Run run = box.run(QStringLiteral("drbd-generations"), shell);
    QCOMPARE(run.exitCode, 0);
    QCOMPARE(run.output,
             QByteArray("reed A:B:C:D:1:0\nreed E:F:0:0:1\n"
                        "horn A:1:0:0:1\nhorn B:3:0:0:1\n"));
}

void TstDrbdScripts::drbdLogScript()
{
    QFETCH(QString, shell);
    const Box box;
    const QString probe = QStringLiteral("drbd-log");
    box.write(QStringLiteral("/proc/uptime"), "86400.25 1.00\n");
    box.command(QStringLiteral("dmesg"),
                "echo '[    1.5] drbd0: by dmesg'; echo '[    2.0] usb'\n");
    QVERIFY(box.run(probe, shell).output.endsWith(" 86400.25\n[    1.5] drbd0: by dmesg\n"));
    const QByteArray lines = "Mar  2 03:04:05 a kernel: drbd0: by file\n"
                             "Mar  2 03:04:06 a kernel: d-con r1: by 8.4.3 and before\n";
    box.write(QStringLiteral("/var/log/kern.log"), lines + "Mar  2 03:04:07 a kernel: usb\n");
    const Run run = box.run(probe, shell);
    QCOMPARE(run.exitCode, 0);
    QVERIFY(run.output.endsWith(lines));
    const Patch patch = patchOf(answer(probe, run.output));
    QVERIFY(valueOf<DrbdLog>(patch));
}

BINOME_TEST(TstDrbdScripts)
#include "tst_drbdscripts.moc"
