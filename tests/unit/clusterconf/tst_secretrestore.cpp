// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/redactedconf.h"
#include "core/clusterconf/secretrestore.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray cman = R"(<cluster name="pair" config_version="7">
  <quorumd><heuristic program="ipmitool -H a -P first power status"/>
    <heuristic program="ipmitool -H b -P second power status"/></quorumd>
  <fencedevices>
    <!-- <fencedevice name="bmc1" passwd="outdated"/> -->
    <fencedevice passwd="a>b&amp;c" name="bmc1"/>
    <fencedevice name='bmc2' passwd='a "b" c'/>
    <fencedevice name="bmc3" passwd="***stars"/>
  </fencedevices>
  <clusternodes>
    <clusternode name="a"><device name="pdu" passwd="left"/></clusternode>
    <clusternode name="b"><device name="pdu" passwd="right"/></clusternode>
  </clusternodes>
</cluster>
)";
const QByteArray corosync = "totem {\n# key: b2xk\nkey: bmV3\n}\nquorum {\ndevice {\nheuristics {\n"
                            "exec_bmc: /usr/bin/ipmitool -P hunter2 power status\n}\n}\n}\n";
} // namespace

// The output of `conf show`, edited or not, with the passwords put back.
class TstSecretRestore : public QObject
{
    Q_OBJECT
private slots:
    void eachMaskGetsItsOwnPassword()
    {
        for (const QByteArray &file : {cman, corosync}) {
            const QByteArray shown = redactedConf(file).text;
            QVERIFY(!maskedSecretsOf(shown).isEmpty() && maskedSecretsOf(file).isEmpty());
            const RestoredSecrets restored = restoreSecrets(shown, {file});
            QCOMPARE(restored.text, file);
            QVERIFY(restored.missing.isEmpty());
        }
    }

    void aTypedPasswordIsKept()
    {
        const QByteArray shown = redactedConf(cman).text.replace("'***'", "'***new'");
        QCOMPARE(restoreSecrets(shown, {cman}).text,
                 QByteArray(cman).replace("a \"b\" c", "***new"));
    }

    void aRemovedElementDoesNotPassOnItsPassword()
    {
        const QByteArray first = "<heuristic program=\"ipmitool -H a -P first power status\"/>";
        const QByteArray node
            = "<clusternode name=\"a\"><device name=\"pdu\" passwd=\"left\"/></clusternode>";
        const QByteArray wanted = QByteArray(cman).replace(first, "").replace(node, "");
        QCOMPARE(restoreSecrets(redactedConf(wanted).text, {cman}).text, wanted);
    }

    void aRenamedDeviceHasNoPassword()
    {
        const QList<SecretPlace> missing
            = restoreSecrets(redactedConf(cman).text.replace("bmc2", "ilo2"), {cman}).missing;
        QCOMPARE(missing, QList<SecretPlace>({{u"fencedevice"_s, u"ilo2"_s, u"passwd"_s}}));
    }

    void aCommentedPasswordIsNotPutBackIntoUse()
    {
        const QByteArray current
            = "<cluster><!-- <fencedevice name='a' passwd='old'/> --></cluster>";
        QCOMPARE(
            restoreSecrets("<cluster><fencedevice name='a' passwd='***'/></cluster>", {current})
                .missing.size(),
            1);
        QCOMPARE(
            restoreSecrets("totem {\nkey: ***\n}\n", {"totem {\n# key: b2xk\n}\n"}).missing.size(),
            1);
    }
};

BINOME_TEST(TstSecretRestore)
#include "tst_secretrestore.moc"
