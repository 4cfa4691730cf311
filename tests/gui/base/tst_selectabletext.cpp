// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/selectabletext.h"
#include "gui/base/theme.h"
#include "gui/base/widgets.h"
#include "tests/testmain.h"

#include <QTest>

#include <memory>

using namespace Gui;
using namespace Qt::StringLiterals;

class TstSelectableText : public QObject
{
    Q_OBJECT
private slots:
    // One object gets every text and font in turn, so that an outdated answer would show.
    void itIsAsHighAsQtDrawsIt()
    {
        const Theme theme;
        SelectableText text;
        const std::unique_ptr<QLabel> judge(textLabel());
        judge->setTextInteractionFlags(Qt::TextSelectableByMouse);
        const QStringList contents{
            u"node2 is lost"_s,
            u"Les écritures de 100 dc sur pve2 sont plus récentes → à sauvegarder d’abord."_s,
            u"• The first effect\n• A second one, which is much longer than the first\n\nDone"_s,
            u"Run pvesr disable 100-0 /etc/pve/nodes/hypervisor-lyon-02/qemu-server/100.conf"_s};
        for (const QFont &font : {theme.font(TextSize::Small), theme.font(TextSize::Body),
                                  theme.font(TextSize::Title, true)}) {
            for (const QString &content : contents) {
                for (QLabel *label : {static_cast<QLabel *>(&text), judge.get()}) {
                    label->setFont(font);
                    label->setText(content);
                }
                for (int width = 100; width < 900; width += 17)
                    QCOMPARE(text.heightForWidth(width), judge->heightForWidth(width));
                QCOMPARE(judge->heightForWidth(text.sizeHint().width()), text.sizeHint().height());
            }
        }
    }
};

BINOME_TEST(TstSelectableText)
#include "tst_selectabletext.moc"
