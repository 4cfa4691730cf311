// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/form/settingsfile.h"

#include "core/clusterconf/corosyncedit.h"
#include "core/clusterconf/edit.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace Core
{
std::shared_ptr<const SettingsFile> SettingsFile::read(const ConfText &file, ConfSyntax syntax)
{
    auto settings = std::make_shared<SettingsFile>();
    if (syntax == ConfSyntax::Corosync) {
        settings->m_corosync = std::make_unique<const CorosyncText>(file.text);
        if (settings->m_corosync->fault())
            return nullptr;
        settings->readCorosyncElements();
    } else {
        Expected<Document> document = Document::fromBytes(file.bytes());
        if (!document || file.firstUnencodableCharacter(file.text))
            return nullptr;
        settings->m_document = std::make_unique<const Document>(*std::move(document));
        settings->m_elements = settings->m_document->elements();
    }
    qsizetype start = 0;
    do {
        settings->m_lineStarts << start;
        start = settings->text().indexOf(u'\n', start) + 1;
    } while (start > 0);
    return settings;
}

void SettingsFile::readCorosyncElements()
{
    m_elements = m_corosync->elements();
    for (int i = 0; i < m_elements.size(); ++i)
        m_elements[i].startTag = m_corosync->sections().at(i).head;
    for (const CorosyncSetting &setting : m_corosync->settings()) {
        if (setting.section < 0)
            continue;
        for (ConfAttribute &known : m_elements[setting.section].attributes) {
            if (known.name == setting.key)
                known.range = setting.whole;
        }
    }
}

const ConfAttribute *SettingsFile::attribute(const SettingPlace &place) const
{
    return place.element < 0 ? nullptr : at(place.element).attribute(place.key);
}

bool SettingsFile::fillsItsSection(const SettingPlace &place) const
{
    return !place.optionalSection.isEmpty() && attribute(place) && at(place.element).empty
        && at(place.element).attributes.size() == 1;
}

TextRange SettingsFile::rangeOf(const SettingPlace &place) const
{
    if (fillsItsSection(place))
        return at(place.element).whole;
    const ConfAttribute *found = attribute(place);
    return found ? found->range : TextRange();
}

qsizetype SettingsFile::offsetOf(const TextSpan &span) const
{
    return m_lineStarts.value(span.line - 1) + span.column - 1;
}

SettingPlace SettingsFile::versionPlace() const
{
    if (m_document)
        return {0, u"config_version"_s};
    const CorosyncSetting *version = m_corosync->find(u"totem.config_version");
    return {version ? version->section : -1, u"config_version"_s};
}

QList<TextEdit> SettingsFile::corosyncEdits(const SettingPlace &place, const QString &value) const
{
    if (place.element < 0)
        return {};
    if (!value.isEmpty())
        return {setCorosyncKey(*m_corosync, place.element, place.key, value)};
    // An earlier occurrence of the key would apply in place of the last one.
    QList<TextEdit> removals;
    for (const CorosyncSetting &setting : m_corosync->settings()) {
        if (setting.section == place.element && setting.key == place.key)
            removals << removeCorosyncLines(*m_corosync, setting.whole, setting.whole);
    }
    return removals;
}

QList<TextEdit> SettingsFile::documentEdits(const SettingPlace &place, const QString &value) const
{
    if (place.element < 0 && value.isEmpty())
        return {};
    if (place.element < 0)
        return {insertElement(*m_document, 0, {place.optionalSection, {{place.key, value}}, {}},
                              m_document->indexOf({u"clusternodes"}))};
    if (value.isEmpty() && fillsItsSection(place))
        return {removeElement(*m_document, place.element)};
    return setOrRemoveAttribute(*m_document, place.element, place.key, value);
}

QString SettingsFile::withValue(const SettingPlace &place, const QString &value) const
{
    return applied(text(), m_document ? documentEdits(place, value) : corosyncEdits(place, value));
}

QString withDraftVersion(const ConfText &draft, ConfSyntax syntax, const QString &opened,
                         quint32 highestKnown)
{
    const auto file = SettingsFile::read(draft, syntax);
    const ConfAttribute *version = file ? file->attribute(file->versionPlace()) : nullptr;
    if (!version || draft.text == opened)
        return draft.text;
    ConfText original = draft;
    original.text = opened;
    const auto before = SettingsFile::read(original, syntax);
    const ConfAttribute *former = before ? before->attribute(before->versionPlace()) : nullptr;
    if (former && file->withValue(file->versionPlace(), former->value) == opened)
        return opened;
    bool isNumber = false;
    const quint32 number = version->value.toUInt(&isNumber);
    if (!isNumber || number > highestKnown || highestKnown >= highestVersion)
        return draft.text;
    return file->withValue(file->versionPlace(), QString::number(highestKnown + 1));
}
} // namespace Core
