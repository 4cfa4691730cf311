// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/nodescript.h"
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"

#include <QProcess>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// Returns the changes that the script requests. Before release 9, ha-manager has no `rules`.
QByteArray pairRuleChanges(const Box &box, int release)
{
    box.command(u"ha-manager"_s,
                "[ \"$1\" != rules ] || [ " + QByteArray::number(release)
                    + " -ge 9 ] || exit 255\necho \"$*\"");
    QProcess script;
    script.start(u"env"_s,
                 {u"BINOME_ROOT="_s + box.root(), u"PATH=%1/bin:/usr/bin:/bin"_s.arg(box.root()),
                  u"sh"_s, u"-c"_s, nodeScript(u"pve-pair-rule.sh"_s), u"sh"_s, u"pair"_s,
                  u"vm:103"_s, u"a,b"_s});
    script.waitForFinished(-1);
    return script.readAllStandardOutput();
}
} // namespace

class TstPairRuleScript : public QObject
{
    Q_OBJECT
private slots:
    void release9CreatesOrExtendsOneRule()
    {
        const Box box;
        QCOMPARE(pairRuleChanges(box, 9),
                 "add vm:103 --state ignored\nrules add node-affinity pair --resources vm:103 "
                 "--nodes a,b --strict 1\n");
        box.write(u"/etc/pve/ha/resources.cfg"_s, "vm: 103\n");
        box.write(u"/etc/pve/ha/rules.cfg"_s,
                  "node-affinity: pair\n\tnodes a,b\n\tresources ct:200,vm:100\n\nnode-affinity: "
                  "pair2\n\tresources vm:101\n");
        QCOMPARE(pairRuleChanges(box, 9),
                 "rules set node-affinity pair --resources ct:200,vm:100,vm:103\n");
    }

    void groupsAreUsedUntilTheyAreMigrated()
    {
        const Box box;
        box.write(u"/etc/pve/ha/resources.cfg"_s, "vm: 103\n");
        QCOMPARE(pairRuleChanges(box, 8),
                 "groupadd pair --nodes a,b --restricted 1\nset vm:103 --group pair\n");
        box.write(u"/etc/pve/ha/groups.cfg"_s, "group: pair\n");
        QCOMPARE(pairRuleChanges(box, 9), "set vm:103 --group pair\n");
    }
};

BINOME_TEST(TstPairRuleScript)
#include "tst_pairrulescript.moc"
