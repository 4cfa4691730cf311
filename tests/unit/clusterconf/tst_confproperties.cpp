// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/edit.h"
#include "core/clusterconf/meaning.h"
#include "tests/testmain.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

// Properties that hold for every parsable text.
class TstConfProperties : public QObject
{
    Q_OBJECT
private slots:
    void positionsMatchTheText();
    void blanksInTagsChangeNothing();

private:
    static QByteArray file(int nodes, int guests);
    static QByteArray mutated(QByteArray text, QRandomGenerator &chance);
    static QStringList changeTextsOf(const QList<ConfChange> &changes);
};

QByteArray TstConfProperties::file(int nodes, int guests)
{
    QByteArray text = "<?xml version=\"1.0\"?>\n<cluster name=\"pair\" config_version=\"7\">\n"
                      "  <cman expected_votes=\"3\"/>\n  <!-- by hand -->\n  <fencedevices>\n";
    for (int i = 1; i <= nodes; ++i)
        text += "    <fencedevice agent=\"fence_ipmilan\" name=\"bmc" + QByteArray::number(i)
            + "\" ipaddr='10.0.0." + QByteArray::number(i) + "' passwd=\"x\"/>\n";
    text += "  </fencedevices>\n  <clusternodes>\n";
    for (int i = 1; i <= nodes; ++i)
        text += "    <clusternode name=\"node" + QByteArray::number(i) + "\" nodeid=\""
            + QByteArray::number(i) + "\" votes=\"1\">\n      <fence>\n        <method name=\"1\">"
            + "<device name=\"bmc" + QByteArray::number(i)
            + "\"/></method>\n      </fence>\n    </clusternode>\n";
    text += "  </clusternodes>\n  <rm>\n";
    for (int i = 0; i < guests; ++i)
        text += "    <pvevm autostart=\"1\" vmid=\"" + QByteArray::number(100 + i) + "\"/>\n";
    return text + "  </rm>\n</cluster>\n";
}

// Simulates a typing or paste error: removes, duplicates or moves a range, or changes a few
// letters.
QByteArray TstConfProperties::mutated(QByteArray text, QRandomGenerator &chance)
{
    static const QByteArrayList typed{" ",
                                      "\n",
                                      "x",
                                      "\"",
                                      "<",
                                      "/>",
                                      ">",
                                      "&amp;",
                                      "&",
                                      "<!-- a -->",
                                      "--",
                                      "]]>",
                                      "\xC3\xA9",
                                      "'",
                                      "=",
                                      " votes=\"0\"",
                                      " nodeid=\"a\"",
                                      "<rm/>",
                                      "<pvevm/>",
                                      "<?a b?>",
                                      "bmc1",
                                      "1",
                                      "0",
                                      " xml:a=\"b\"",
                                      "<![CDATA[a]]>",
                                      " xmlns=\"b\"",
                                      "\t",
                                      "\r\n",
                                      "text",
                                      "<uidgid/>"};
    const int changes = chance.bounded(1, 4);
    for (int i = 0; i < changes; ++i) {
        const int at = chance.bounded(int(text.size()));
        const int line = int(text.indexOf('\n', at)) + 1;
        const int end = line > 0 ? int(text.indexOf('\n', line)) + 1 : 0;
        switch (chance.bounded(4)) {
        case 0:
            text.insert(at, typed.at(chance.bounded(int(typed.size()))));
            break;
        case 1:
            text.remove(at, chance.bounded(1, 4));
            break;
        case 2: // add a line
            if (end > 0)
                text.insert(line, text.mid(line, end - line));
            break;
        default: // remove a line
            if (end > 0)
                text.remove(line, end - line);
            break;
        }
    }
    return text;
}

// Changes are ordered by position, which whitespace affects.
QStringList TstConfProperties::changeTextsOf(const QList<ConfChange> &changes)
{
    QStringList changeTexts;
    for (const ConfChange &change : changes)
        changeTexts << logText(change.text) + u' ' + QString::number(int(change.effect));
    changeTexts.sort();
    return changeTexts;
}

void TstConfProperties::positionsMatchTheText()
{
    QRandomGenerator chance(5);
    int read = 0;
    for (int i = 0; i < 3'000; ++i) {
        const QByteArray text = mutated(file(3, 4), chance);
        const auto document = Document::fromBytes(text);
        if (!document)
            continue;
        ++read;
        const auto at
            = [&](TextRange range) { return document->text().sliced(range.start, range.size); };
        for (const ConfElement &element : document->elements()) {
            QVERIFY2(at(element.startTag).startsWith(u'<' + element.name), text.constData());
            QVERIFY2(element.startTag.start == element.whole.start
                         && at(element.startTag).endsWith(element.empty ? u"/>" : u">"),
                     text.constData());
            QVERIFY2(element.empty
                         ? element.startTag == element.whole
                         : at(element.whole).section(u'<', -1).startsWith(u'/' + element.name),
                     text.constData());
            for (const ConfAttribute &attribute : element.attributes) {
                QVERIFY2(at(attribute.range).startsWith(attribute.name), text.constData());
                if (!at(attribute.valueRange).contains(u'&'))
                    QCOMPARE(at(attribute.valueRange).simplified(), attribute.value.simplified());
            }
        }
        for (int parent = 0; parent < document->elements().size(); ++parent) {
            for (const int child : document->elements().at(parent).children)
                QCOMPARE(document->elements().at(child).parent, parent);
        }
    }
    QVERIFY(read > 500);
}

void TstConfProperties::blanksInTagsChangeNothing()
{
    QRandomGenerator chance(16);
    const auto before = Document::fromBytes(file(3, 4));
    int compared = 0;
    for (int i = 0; i < 2'000; ++i) {
        const QByteArray text = mutated(file(3, 4), chance);
        const auto after = Document::fromBytes(text);
        if (!after)
            continue;
        QList<TextEdit> blanks;
        for (const ConfElement &element : after->elements())
            blanks << TextEdit{element.startTag.end() - (element.empty ? 2 : 1), 0, u" "_s};
        const auto spread = edited(*after, blanks);
        QVERIFY(spread);
        const QStringList changes = changeTextsOf(changesOf(*before, *after));
        QCOMPARE(changes, changeTextsOf(changesOf(*before, *spread)));
        compared += changes.isEmpty() ? 0 : 1;
    }
    QVERIFY(compared > 300);
}

BINOME_TEST(TstConfProperties)
#include "tst_confproperties.moc"
