// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/corosynctext.h"

#include "core/clusterconf/corosyncedit.h"
#include "core/clusterconf/edit.h"
#include "core/clusterconf/numbers.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr qsizetype longestLine = 510; // corosync's line buffer has 512 bytes
constexpr int deepest = 16; // corosync's sections need three levels
constexpr qsizetype formatDetectionLimit = 1024 * 1024;

// The characters that corosync trims; 0xA0 is the no-break space that text copied from web pages
// contains.
bool isBlank(QChar c)
{
    return c == u' ' || c == u'\t' || c == u'\r' || c == QChar::Nbsp;
}
} // namespace

CorosyncText::CorosyncText(const QString &text) : m_text(text)
{
    for (qsizetype at = 0; at < m_text.size() && !m_fault;) {
        const qsizetype found = m_text.indexOf(u'\n', at);
        const qsizetype end = found < 0 ? m_text.size() : found;
        readLine({at, end - at});
        at = end + 1;
    }
    if (!m_fault && m_open >= 0)
        refuse(m_sections[m_open].head,
               Message::tr("the section “%1” is never closed",
                           {m_sections[m_open].path.section(u'.', -1)}));
}

QStringView CorosyncText::part(TextRange range) const
{
    return QStringView(m_text).sliced(range.start, range.size);
}

TextRange CorosyncText::trimmed(TextRange range) const
{
    while (range.size > 0 && isBlank(m_text[range.start])) {
        ++range.start;
        --range.size;
    }
    while (range.size > 0 && isBlank(m_text[range.end() - 1]))
        --range.size;
    return range;
}

void CorosyncText::refuse(TextRange at, Message what)
{
    m_fault = Fault{at, std::move(what)};
}

// Tests in the same order as corosync: a brace anywhere opens a section, even after a colon.
void CorosyncText::readLine(TextRange line)
{
    if (part(line).toUtf8().size() > longestLine)
        return refuse(line, Message::tr("this line exceeds the corosync limit of 510 bytes"));
    line = trimmed(line);
    const QStringView lineContent = part(line);
    if (lineContent.isEmpty() || lineContent.startsWith(u'#'))
        return;
    if (const qsizetype brace = lineContent.indexOf(u'{'); brace >= 0)
        begin(line, brace);
    else if (const qsizetype colon = lineContent.indexOf(u':'); colon >= 0)
        set(line, colon);
    else if (lineContent.contains(u'}'))
        end(line);
    else
        refuse(line, Message::tr("expected a section or a setting"));
}

void CorosyncText::begin(TextRange line, qsizetype brace)
{
    const QStringView name = part(trimmed({line.start, brace}));
    if (name.isEmpty())
        return refuse(line, Message::tr("missing section name before “{”"));
    if (brace + 1 != line.size)
        return refuse(line, Message::tr("unexpected text after “{”: move it to a new line"));
    int depth = 0;
    for (int at = m_open; at >= 0; at = m_sections[at].parent)
        ++depth;
    if (depth >= deepest)
        return refuse(
            line, Message::tr("sections are nested more than %1 levels deep", {qint64(deepest)}));
    const QString above = m_open < 0 ? QString() : m_sections[m_open].path + u'.';
    m_sections.append({above + name.toString(), m_open, line, {}});
    m_open = int(m_sections.size()) - 1;
}

void CorosyncText::set(TextRange line, qsizetype colon)
{
    const QStringView key = part(trimmed({line.start, colon}));
    if (key.isEmpty())
        return refuse(line, Message::tr("missing key before “:”"));
    const TextRange value = trimmed({line.start + colon + 1, line.size - colon - 1});
    m_settings.append({m_open, key.toString(), part(value).toString(), line, value});
}

void CorosyncText::end(TextRange line)
{
    if (part(line) != u"}")
        return refuse(line, Message::tr("the closing “}” must be on its own line"));
    if (m_open < 0)
        return refuse(line, Message::tr("unexpected “}”: no section is open"));
    m_sections[m_open].tail = line;
    m_open = m_sections[m_open].parent;
}

QList<int> CorosyncText::all(QStringView path) const
{
    QList<int> found;
    for (int i = 0; i < m_sections.size(); ++i) {
        if (m_sections[i].path == path)
            found << i;
    }
    return found;
}

const CorosyncSetting *CorosyncText::in(int section, QStringView key) const
{
    const auto found = std::find_if(m_settings.crbegin(), m_settings.crend(),
                                    [&](const CorosyncSetting &candidate) {
                                        return candidate.section == section && candidate.key == key;
                                    });
    return found == m_settings.crend() ? nullptr : &*found;
}

QString CorosyncText::pathOf(const CorosyncSetting &setting) const
{
    return setting.section < 0 ? setting.key
                               : m_sections[setting.section].path + u'.' + setting.key;
}

QList<ConfElement> CorosyncText::elements() const
{
    QList<ConfElement> elements(m_sections.size());
    for (int i = 0; i < elements.size(); ++i)
        elements[i].name = m_sections[i].path;
    for (const CorosyncSetting &setting : m_settings) {
        if (setting.section < 0)
            continue;
        QList<ConfAttribute> &attributes = elements[setting.section].attributes;
        attributes.removeIf(
            [&](const ConfAttribute &former) { return former.name == setting.key; });
        attributes.append({setting.key, setting.value, {}, {}});
    }
    return elements;
}

const CorosyncSetting *CorosyncText::find(QStringView path) const
{
    const auto found
        = std::find_if(m_settings.crbegin(), m_settings.crend(),
                       [&](const CorosyncSetting &candidate) { return pathOf(candidate) == path; });
    return found == m_settings.crend() ? nullptr : &*found;
}

QString CorosyncText::value(QStringView path) const
{
    const CorosyncSetting *setting = find(path);
    return setting ? setting->value : QString();
}

bool CorosyncText::isOn(QStringView path) const
{
    return leadingNumber(value(path)).value_or(0) != 0;
}

TextSpan CorosyncText::span(TextRange range) const
{
    const QStringView before = QStringView(m_text).first(range.start);
    const qsizetype lineStart = before.lastIndexOf(u'\n') + 1;
    return {int(before.count(u'\n')) + 1, int(range.start - lineStart) + 1,
            int(std::max<qsizetype>(1, range.size))};
}

bool looksLikeCorosync(QByteArrayView bytes)
{
    const QByteArrayView begun = bytes.first(std::min(bytes.size(), formatDetectionLimit));
    for (const QByteArrayView &word :
         {QByteArrayView("totem"), QByteArrayView("quorum"), QByteArrayView("nodelist")}) {
        const qsizetype at = begun.indexOf(word);
        if (at >= 0 && bytes.sliced(at + word.size()).trimmed().startsWith('{'))
            return !bytes.trimmed().startsWith('<');
    }
    return false;
}

std::optional<quint32> corosyncVersion(const CorosyncText &conf)
{
    bool good = false;
    const quint32 version = conf.value(u"totem.config_version").toUInt(&good);
    return good ? std::optional(version) : std::nullopt;
}

std::optional<TextEdit> corosyncSettingEdit(const CorosyncText &conf, const QString &path,
                                            const QString &value)
{
    if (const CorosyncSetting *now = conf.find(path))
        return TextEdit{now->valueRange.start, now->valueRange.size, value};
    const QList<int> sections = conf.all(path.section(u'.', 0, -2));
    if (sections.isEmpty())
        return std::nullopt;
    const int section = sections.first();
    return addCorosyncLines(conf, conf.sections()[section].head,
                            sectionContentIndent(conf, section),
                            {path.section(u'.', -1) + QStringLiteral(": ") + value});
}

Expected<TextEdit> corosyncVersionRaiseEdit(const CorosyncText &conf, quint32 highestKnown)
{
    const quint32 above = std::max(highestKnown, corosyncVersion(conf).value_or(0));
    if (above >= highestVersion)
        return failure(ErrorKind::Refused, Message::tr("The version number is at its maximum"));
    const auto edit = corosyncSettingEdit(conf, QStringLiteral("totem.config_version"),
                                          QString::number(above + 1));
    if (!edit)
        return failure(ErrorKind::Refused, Message::tr("The totem section is missing"));
    return *edit;
}
} // namespace Core
