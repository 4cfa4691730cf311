// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/corosynctext.h"
#include "core/clusterconf/document.h"

#include <memory>

namespace Core
{
enum class ConfSyntax : quint8 { Cman, Corosync };

struct SettingPlace {
    int element = -1; // index in SettingsFile::elements(), or -1 if the section is missing
    QString key;
    // The name of an element below the root of a cluster.conf that exists only for its attributes.
    QString optionalSection = {};
};

// A well-formed cluster.conf or corosync.conf as elements with attributes. The sections of a
// corosync.conf are named by their path. Immutable; any thread.
class SettingsFile
{
public:
    // Returns null if the text is not well-formed.
    static std::shared_ptr<const SettingsFile> read(const ConfText &file, ConfSyntax syntax);

    const QString &text() const { return m_document ? m_document->text() : m_corosync->text(); }
    const QList<ConfElement> &elements() const { return m_elements; }
    const ConfElement &at(int element) const { return m_elements.at(element); }
    const Document *document() const { return m_document.get(); } // null for a corosync.conf
    const CorosyncText *corosync() const { return m_corosync.get(); } // null for a cluster.conf

    const ConfAttribute *attribute(const SettingPlace &place) const; // null if it is not set
    // The text that exists only for this setting; empty if it is not set.
    TextRange rangeOf(const SettingPlace &place) const;
    qsizetype offsetOf(const TextSpan &span) const;
    SettingPlace versionPlace() const;

    // The text with one setting changed, and every other byte kept. An empty value removes it.
    QString withValue(const SettingPlace &place, const QString &value) const;

private:
    void readCorosyncElements();
    bool fillsItsSection(const SettingPlace &place) const;
    QList<TextEdit> corosyncEdits(const SettingPlace &place, const QString &value) const;
    QList<TextEdit> documentEdits(const SettingPlace &place, const QString &value) const;

    std::unique_ptr<const Document> m_document;
    std::unique_ptr<const CorosyncText> m_corosync;
    QList<ConfElement> m_elements;
    QList<qsizetype> m_lineStarts;
};

// Gives a draft a config_version above `highestKnown`, if it has one that is not. A draft that
// differs from the `opened` text only by its version becomes that text again.
QString withDraftVersion(const ConfText &draft, ConfSyntax syntax, const QString &opened,
                         quint32 highestKnown);
} // namespace Core
