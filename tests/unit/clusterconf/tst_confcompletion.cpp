// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/completion.h"
#include "core/clusterconf/elementhelp.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// '|' marks the caret position.
Completions completionsAtCaret(QString text)
{
    const qsizetype caret = text.indexOf(u'|');
    return completionsAt(text.remove(caret, 1), caret);
}

QStringList completionWords(const Completions &completions)
{
    QStringList all;
    for (const Completion &one : completions.words)
        all << one.word;
    return all;
}
} // namespace

class TstConfCompletion : public QObject
{
    Q_OBJECT
private slots:
    void elementsDependOnTheParent();
    void existingAttributesAreOmitted();
    void valuesComeFromVocabularyOrDocument();
    void nothingIsOfferedInTextAndComments();
    void theTypedPrefixIsReplaced();
    void importantNamesHaveADescription();
    void corosyncSettingsDependOnTheSection();
    void noTextOrPositionCrashes();
};

void TstConfCompletion::elementsDependOnTheParent()
{
    QVERIFY(
        completionWords(completionsAtCaret(u"<cluster name=\"a\">\n <|"_s)).contains(u"quorumd"_s));
    const QStringList inNode
        = completionWords(completionsAtCaret(u"<cluster><clusternodes><clusternode name='>'><|"_s));
    QVERIFY(inNode.contains(u"fence"_s));
    QVERIFY(!inNode.contains(u"quorumd"_s));
    QVERIFY(completionWords(completionsAtCaret(u"<cluster><cman/><totem></totem><|"_s))
                .contains(u"rm"_s)); // the earlier elements are closed
    QVERIFY(completionWords(completionsAtCaret(u"<cluster><nonsense><|"_s)).isEmpty());
}

void TstConfCompletion::existingAttributesAreOmitted()
{
    const Completions found = completionsAtCaret(u"<cluster><totem token=\"54000\" |/>"_s);
    QVERIFY(found.attributes);
    QVERIFY(completionWords(found).contains(u"consensus"_s));
    QVERIFY(!completionWords(found).contains(u"token"_s));
}

void TstConfCompletion::valuesComeFromVocabularyOrDocument()
{
    QVERIFY(completionWords(completionsAtCaret(u"<cluster><cman transport=\"|\"/>"_s))
                .contains(u"udpu"_s));
    QCOMPARE(completionWords(completionsAtCaret(
                 u"<cluster><fencedevices><fencedevice agent=\"x\" name=\"ipmi1\"/>"
                 "<fencedevice name='ipmi2'/></fencedevices><clusternodes><clusternode>"
                 "<fence><method><device name=\"|"_s)),
             (QStringList{u"ipmi1"_s, u"ipmi2"_s}));
}

void TstConfCompletion::nothingIsOfferedInTextAndComments()
{
    for (const QString &text :
         {u"|"_s, u"<cluster>|"_s, u"<cluster><!-- <cman | -->"_s, u"<?xml |?>"_s, u"<cluster |"_s})
        QVERIFY2(text == u"<cluster |"_s || completionWords(completionsAtCaret(text)).isEmpty(),
                 qPrintable(text));
}

void TstConfCompletion::theTypedPrefixIsReplaced()
{
    const Completions found = completionsAtCaret(u"<cluster><totem tok|"_s);
    QCOMPARE(found.from, u"<cluster><totem "_s.size());
    QVERIFY(completionWords(found).contains(u"token"_s));
    QCOMPARE(completionsAtCaret(u"<cluster><to|"_s).from, u"<cluster><"_s.size());
}

void TstConfCompletion::importantNamesHaveADescription()
{
    for (const auto &[element, attribute] :
         {std::pair(u"cluster", u"config_version"), std::pair(u"totem", u"token"),
          std::pair(u"quorumd", u"label"), std::pair(u"fencedevice", u"passwd"),
          std::pair(u"pvevm", u"vmid"), std::pair(u"rm", u"")})
        QVERIFY(!helpTextOf(element, attribute).isEmpty());
    QVERIFY(helpTextOf(u"nonsense").isEmpty());
    for (const Completion &one : completionsAtCaret(u"<cluster><totem |"_s).words)
        QVERIFY(one.word != u"token"_s || !one.gloss.isEmpty());
}

void TstConfCompletion::corosyncSettingsDependOnTheSection()
{
    const Completions found = completionsAtCaret(u"totem {\n  to|\n  token: 3000\n}\n"_s);
    QCOMPARE(found.from, u"totem {\n  "_s.size());
    QVERIFY(completionWords(found).contains(u"transport: "_s));
    QVERIFY(completionWords(found).contains(u"interface {"_s));
    QVERIFY(!completionWords(found).contains(u"token: "_s)); // already set further down
    QVERIFY(!completionWords(found).contains(u"provider: "_s));
    QCOMPARE(completionWords(completionsAtCaret(u"totem {\n  transport: |"_s)),
             (QStringList{u"knet"_s, u"udp"_s, u"udpu"_s}));
    QVERIFY(completionWords(completionsAtCaret(u"totem {\n}\n|"_s)).contains(u"quorum {"_s));
    QVERIFY(completionWords(completionsAtCaret(u"totem {\n # |\n}\n"_s)).isEmpty());
}

void TstConfCompletion::noTextOrPositionCrashes()
{
    const QString other = u"totem {\n token: 1\n}\n}\nquorum {\n device {\n net {\n x\n host:"_s;
    for (qsizetype caret = 0; caret <= other.size(); ++caret)
        QVERIFY(completionsAt(other, caret).from <= caret);
    const QString text
        = u"<?xml v='1'?><!DOCTYPE x><cluster a=\"<>\" b='|'><!-- - --><cman/></x></x></x>"
          "<totem token=\"1\" c=></cluster><"_s;
    for (qsizetype caret = 0; caret <= text.size(); ++caret) {
        for (qsizetype size = caret; size <= text.size(); size += 7)
            QVERIFY(completionsAt(text.first(size), caret).from <= caret);
    }
}

BINOME_TEST(TstConfCompletion)
#include "tst_confcompletion.moc"
