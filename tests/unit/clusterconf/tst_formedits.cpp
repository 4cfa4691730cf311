// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/form/fieldinput.h"
#include "core/clusterconf/form/settingsform.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/wholeconf.h"

#include <QDirIterator>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
class Dice
{
public:
    explicit Dice(quint32 seed) : m_random(seed) { }
    int below(qsizetype limit) { return m_random.bounded(int(limit)); }
    QString oneOf(const QStringList &texts) { return texts.at(below(texts.size())); }
    QString maybe(const QString &text) { return below(2) == 0 ? text : QString(); }

private:
    QRandomGenerator m_random;
};

// Gives each attribute its own quotes and spacing, and each line its own indentation and comment.
QByteArray withRandomLayout(Dice &dice, const QStringList &lines, const QString &comment)
{
    static const QRegularExpression attribute(uR"( (\w+)=\[([^\]]*)\])"_s);
    const QString lineEnd = dice.oneOf({u"\n"_s, u"\r\n"_s});
    QString text;
    for (QString line : lines) {
        for (auto found = attribute.match(line); found.hasMatch(); found = attribute.match(line)) {
            const QString quote = dice.oneOf({u"\""_s, u"'"_s});
            line.replace(found.capturedStart(), found.capturedLength(),
                         dice.oneOf({u" "_s, u"  "_s, lineEnd + u'\t'}) + found.captured(1)
                             + dice.oneOf({u"="_s, u" = "_s}) + quote + found.captured(2) + quote);
        }
        text += dice.oneOf({{}, u"  "_s, u"\t"_s}) + line + lineEnd;
        if (dice.below(4) == 0)
            text += comment + lineEnd;
    }
    return text.toUtf8();
}

QByteArray generatedClusterConf(Dice &dice)
{
    QStringList nodes;
    QStringList devices;
    for (int node = 1, count = 1 + dice.below(4); node <= count; ++node) {
        nodes << u"<clusternode name=[n%1] nodeid=[%1]%2>"_s.arg(node).arg(
            dice.maybe(u" votes=[1]"_s))
              << dice.maybe(u"<altname name=[alt]/>"_s) << u"<fence>"_s;
        for (int method = dice.below(4); method > 0; --method) {
            const QString device = dice.oneOf({u"d%1%2"_s.arg(node).arg(method), u"strip"_s});
            nodes << u"<method name=[%1]><device name=[%2]%3/></method>"_s.arg(method).arg(
                device, dice.maybe(u" delay=[5]"_s) + dice.maybe(u" port=[3] x=[y]"_s));
            if (device != u"strip")
                devices << u"<fencedevice name=[%1] agent=[%2] ipaddr=[10.0.%3.%4]%5/>"_s
                               .arg(device, dice.oneOf({u"fence_ipmilan"_s, u"fence_own"_s}))
                               .arg(node)
                               .arg(method)
                               .arg(dice.maybe(u" passwd=[a&amp;b>c] lanplus=[on]"_s));
        }
        nodes << u"</fence></clusternode>"_s;
    }
    devices << dice.maybe(u"<fencedevice name=[strip] agent=[fence_apc] ipaddr=[pdu]/>"_s);
    QStringList lines{
        u"<cluster name=[é] config_version=[3]>"_s,
        dice.maybe(u"<cman two_node=[1] keyfile=[/k]/>"_s),
        dice.maybe(u"<totem token=[54000]%1/>"_s.arg(dice.maybe(u" join=[60]"_s))),
        dice.maybe(u"<quorumd label=[q] votes=[1]><heuristic program=[true]/></quorumd>"_s),
        u"<unknown token=[7]>text</unknown>"_s};
    lines << u"<clusternodes>"_s << nodes << u"</clusternodes>"_s;
    if (dice.below(5) > 0)
        lines << u"<fencedevices>"_s << devices << u"</fencedevices>"_s;
    lines << dice.maybe(
        u"<rm><pvevm vmid=[100]/><pvevm vmid=[101] domain=[d] autostart=[0]/></rm>"_s)
          << u"</cluster>"_s;
    return withRandomLayout(dice, lines, u"<!-- <totem token=\"1\"/> à garder -->"_s);
}

QByteArray generatedCorosyncConf(Dice &dice)
{
    QString text = u"totem {;version: 2;"_s + dice.maybe(u"token:4000;"_s)
        + dice.maybe(u"own.key:  x y ;"_s) + dice.maybe(u"transport: knet;"_s)
        + u"interface {;token: 1;};};nodelist {;"_s;
    const QString secondLink = dice.maybe(u"ring1_addr:\tfd00::%1;"_s);
    for (int node = 1, count = dice.below(4); node <= count; ++node)
        text += (u"node {;"_s + dice.maybe(u"name: n%1;"_s) + u"nodeid: %1;ring0_addr: 10.0.0.%1;"_s
                 + secondLink + u"};"_s)
                    .arg(node);
    const QString device = u"device {;model: net;net {;host: qs;tie_breaker: 9;};};"_s;
    text
        += u"};"_s + dice.maybe(u"quorum {;"_s + dice.oneOf({device, u"two_node: 1;"_s}) + u"};"_s);
    return withRandomLayout(dice, text.split(u';'), u" # token: 1 à garder"_s);
}

// ---- a parser that shares no code with the product: one "path key=value" for each setting

QString unescaped(QString value)
{
    return value.replace(u"&lt;"_s, u"<"_s)
        .replace(u"&quot;"_s, u"\""_s)
        .replace(u"&apos;"_s, u"'"_s)
        .replace(u"&amp;"_s, u"&"_s);
}

QStringList xmlSettings(QString text)
{
    static const QRegularExpression comment(u"<!--.*?-->"_s,
                                            QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression tag(uR"x(<(/?)(\w+)((?:"[^"]*"|'[^']*'|[^>"'])*)>)x"_s);
    static const QRegularExpression pair(uR"x((\w+)\s*=\s*(?|"([^"]*)"|'([^']*)'))x"_s);
    QStringList path;
    QStringList settings;
    text.remove(comment);
    for (const QRegularExpressionMatch &found : tag.globalMatch(text)) {
        if (found.capturedLength(1) == 0)
            path << found.captured(2);
        const QString attributes = found.captured(3);
        for (const QRegularExpressionMatch &one : pair.globalMatch(attributes))
            settings << path.join(u'/') + u' ' + one.captured(1) + u'='
                    + unescaped(one.captured(2));
        if (found.capturedLength(1) > 0 || attributes.endsWith(u'/'))
            path.removeLast();
    }
    return settings;
}

QStringList corosyncSettings(const QString &text)
{
    QStringList path;
    QStringList settings;
    for (const QString &written : text.split(u'\n')) {
        const QString line = written.trimmed();
        if (line.startsWith(u'#') || line.isEmpty())
            continue;
        if (line.endsWith(u'{'))
            path << line.chopped(1).trimmed();
        else if (line == u"}")
            path.removeLast();
        else
            settings << path.join(u'/') + u' ' + line.section(u':', 0, 0).trimmed() + u'='
                    + line.section(u':', 1).trimmed();
    }
    return settings;
}

QStringList missingFrom(const QStringList &from, QStringList settings)
{
    for (const QString &setting : from)
        settings.removeOne(setting);
    return settings;
}

// ---- the judge of the bytes

// The text without one match of the pattern, for each match.
QStringList withoutOne(const QString &text, const QString &pattern)
{
    QStringList texts;
    for (const QRegularExpressionMatch &found : QRegularExpression(pattern).globalMatch(text))
        texts << QString(text).remove(found.capturedStart(), found.capturedLength());
    return texts;
}

bool differOnlyBy(const QString &key, const QString &before, const QString &after, bool isXml)
{
    const QString quoted = uR"x(\s*=\s*(?:"[^"]*"|'[^']*'))x"_s;
    const QString value = isXml ? key + uR"x(\s*=\s*(?:"\K[^"]*|'\K[^']*))x"_s
                                : key + uR"(:[ \t]*\K[^\r\n]*?(?=[ \t]*\r?\n))"_s;
    const QStringList blanked = withoutOne(after, value);
    if (std::ranges::any_of(withoutOne(before, value),
                            [&](const QString &text) { return blanked.contains(text); }))
        return true;
    const QString section = uR"(<(?:totem|cman|fence_daemon)\s+)"_s + key + quoted + u"\\s*/>"_s;
    const QStringList settings = isXml
        ? QStringList{u"\\s+"_s + key + quoted, section, u"\\r?\\n[ \\t]*"_s + section}
        : QStringList{u"\\r?\\n[ \\t]*"_s + key + u":[^\\r\\n]*"_s};
    return std::ranges::any_of(settings, [&](const QString &setting) {
        return withoutOne(before, setting).contains(after)
            || withoutOne(after, setting).contains(before);
    });
}

bool isSubsequence(const QString &part, const QString &whole)
{
    qsizetype at = 0;
    for (const QChar character : whole)
        at += at < part.size() && part.at(at) == character ? 1 : 0;
    return at == part.size();
}

// An input, and the value that the file must then have.
std::pair<QString, QString> randomInput(Dice &dice, const FormField &field)
{
    const auto same = [](const QString &text) { return std::pair(text, text); };
    if (!field.choices.isEmpty())
        return same(field.choices.at(dice.below(field.choices.size())).value);
    if (field.kind == FieldKind::Flag)
        return same(inputOf(field) == u"1" ? u"0"_s : u"1"_s);
    if (dice.below(4) == 0)
        return same(dice.oneOf({{}, {}, u"54 s"_s, u"a\nb {"_s, u"-7"_s, u"\"/><x y='"_s}));
    const QString number = QString::number(1 + dice.below(200));
    if (field.kind == FieldKind::Milliseconds)
        return {number + u",25"_s, number + u"250"_s};
    if (field.kind == FieldKind::Text || field.kind == FieldKind::Password)
        return same(u"<a> & \"é\" '%1'"_s.arg(number));
    return same(field.kind == FieldKind::Address ? u"10.1.1."_s + number : number);
}
} // namespace

// Random edits through the form must change their own setting, and no other byte.
class TstFormEdits : public QObject
{
    Q_OBJECT
    static void checkField(Dice &dice, const SettingsForm &form, const FormField &field,
                           QString &text)
    {
        const auto [input, expected] = randomInput(dice, field);
        const FieldEdit edit = editField(form, field, input);
        const QString before = std::exchange(text, edit.text);
        const QByteArray story = (field.id + u" = "_s + input + u'\n' + before + text).toUtf8();
        if (edit.issue || edit.recipe || field.locked || input == inputOf(field)) {
            QVERIFY2(text == before, story.constData());
            return;
        }
        const bool isXml = form.file->document();
        const auto parse
            = [isXml](const QString &t) { return isXml ? xmlSettings(t) : corosyncSettings(t); };
        const QStringList added = missingFrom(parse(before), parse(text));
        const QStringList removed = missingFrom(parse(text), parse(before));
        if (field.id == u"quorum") { // the disk goes, and the votes follow
            const QRegularExpression own(u"^cluster/(quorumd|cman (two_node|expected_votes)=)"_s);
            QVERIFY2((added + removed).filter(own) == added + removed, story.constData());
            QVERIFY2(parse(text).filter(u"quorumd"_s).isEmpty(), story.constData());
            return;
        }
        const bool removes
            = expected.isEmpty() || (field.id.endsWith(u"lanplus") && added.isEmpty());
        if (!removes && field.isSet && text == before && expected == field.stored)
            return;
        if (field.kind == FieldKind::Password && text == before) // the same one again
            return;
        QVERIFY2(added.size() == (removes ? 0 : 1) && removed.size() == (field.isSet ? 1 : 0),
                 story.constData());
        QVERIFY2(removes || added.first().section(u'=', 1) == expected, story.constData());
        const QString key = (added + removed).first().section(u'=', 0, 0).section(u' ', 1);
        QVERIFY2(field.id.endsWith(key) || key == u"community" || key == u"option",
                 story.constData());
        QVERIFY2(differOnlyBy(key, before, text, isXml), story.constData());
    }

    static void checkAction(const FormAction &action, QString &text)
    {
        const QString before = std::exchange(text, action.apply());
        const QByteArray story = (action.id + u'\n' + before + text).toUtf8();
        const bool removes = action.id.contains(u"/remove/");
        const QString &smaller = removes ? text : before;
        const QString &larger = removes ? before : text;
        QVERIFY2(isSubsequence(smaller, larger), story.constData());
        const QStringList differing = missingFrom(xmlSettings(smaller), xmlSettings(larger));
        const QRegularExpression own(u"/(method|device|fencedevice|pvevm) "_s);
        QVERIFY2(!differing.isEmpty() && differing.filter(own) == differing, story.constData());
        QCOMPARE(text.count(u"<!--"_s), before.count(u"<!--"_s));
    }

    static void editRandomly(Dice &dice, const QByteArray &bytes, int edits)
    {
        ConfText file = ConfText::fromBytes(bytes);
        const ConfSyntax syntax
            = looksLikeCorosync(bytes) ? ConfSyntax::Corosync : ConfSyntax::Cman;
        for (int i = 0; i < edits && !QTest::currentTestFailed(); ++i) {
            const SettingsForm form = SettingsForm::of(file, syntax);
            QVERIFY2(form.file, qPrintable(file.text));
            QList<FormField> fields;
            QList<FormAction> actions;
            visitFields(form.root, [&](const FormField &field) { fields << field; });
            visitGroups(form.root, [&](const FormGroup &group) {
                actions << group.actions;
                for (const FormRow &row : group.rows)
                    actions << row.actions;
            });
            actions.removeIf([](const FormAction &action) { return action.recipe.has_value(); });
            if (!actions.isEmpty() && dice.below(8) == 0)
                checkAction(actions.at(dice.below(actions.size())), file.text);
            else
                checkField(dice, form, fields.at(dice.below(fields.size())), file.text);
        }
    }

private slots:
    void generatedFilesKeepEveryOtherByte()
    {
        const int seeds = std::max(40, qEnvironmentVariableIntValue("BINOME_FORM_SEEDS"));
        for (int seed = 1; seed <= seeds && !QTest::currentTestFailed(); ++seed) {
            Dice dice{quint32(seed)};
            editRandomly(dice, generatedClusterConf(dice), 12);
            editRandomly(dice, generatedCorosyncConf(dice), 8);
        }
    }

    void capturedFilesKeepEveryOtherByte()
    {
        Dice dice(1);
        editRandomly(dice, WholeConf::whole, 60);
        int edited = 0;
        for (const QString &folder : {u"cluster-conf"_s, u"corosync-conf"_s}) {
            QDirIterator files(Testing::source(u"tests/golden/"_s + folder), {u"*.in"_s},
                               QDir::Files, QDirIterator::Subdirectories);
            while (files.hasNext()) {
                QFile file(files.next());
                QVERIFY(file.open(QIODevice::ReadOnly));
                const QByteArray bytes = file.readAll();
                Dice own{quint32(bytes.size())};
                if (file.fileName().contains(u"/errors/")) {
                    const SettingsForm form = SettingsForm::of(
                        ConfText::fromBytes(bytes),
                        folder == u"cluster-conf" ? ConfSyntax::Cman : ConfSyntax::Corosync);
                    QVERIFY2(form.file || !form.unavailable.isEmpty(), qPrintable(file.fileName()));
                } else {
                    editRandomly(own, bytes, 25);
                    ++edited;
                }
            }
        }
        QVERIFY(edited >= 9);
    }
};

BINOME_TEST(TstFormEdits)
#include "tst_formedits.moc"
