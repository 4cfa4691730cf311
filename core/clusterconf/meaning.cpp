// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/meaning.h"

#include "core/clusterconf/corosyncmeaning.h"
#include "core/clusterconf/meaningwords.h"
#include "core/clusterconf/secretmask.h"

#include <QHash>

#include <algorithm>

namespace Core
{
namespace
{
struct Pair {
    int before = -1; // -1 if the element is absent
    int after = -1;
};

// Pairs up matching children, and includes those that exist on one side only.
QList<Pair> matchChildElements(const Document &before, const Document &after, const Pair &parents)
{
    QHash<QString, int> counts;
    const auto identity = [&](const Document &document, int element) {
        const QString plain = identityOf(document.elements().at(element));
        return plain + u'#' + QString::number(counts[plain]++);
    };
    QHash<QString, qsizetype> places;
    QList<Pair> pairs;
    if (parents.before >= 0) {
        for (const int child : before.elements().at(parents.before).children) {
            places.insert(identity(before, child), pairs.size());
            pairs.append({child, -1});
        }
    }
    counts.clear();
    if (parents.after >= 0) {
        for (const int child : after.elements().at(parents.after).children) {
            const auto known = places.constFind(identity(after, child));
            if (known != places.constEnd())
                pairs[*known].after = child;
            else
                pairs.append({-1, child});
        }
    }
    return pairs;
}

class Comparison
{
public:
    Comparison(const Document &before, const Document &after) : m_before(before), m_after(after) { }

    QList<ConfChange> changes()
    {
        QList<Pair> open{{0, 0}}; // no recursion: a file may nest deeply
        while (!open.isEmpty()) {
            const Pair pair = open.takeLast();
            if (hasIdenticalText(pair))
                continue;
            if (pair.before >= 0 && pair.after >= 0)
                compare(pair);
            else if (!isContainerOnly(elementOfPair(pair)))
                reportAddedOrRemoved(pair);
            if ((pair.before >= 0 && pair.after >= 0) || isContainerOnly(elementOfPair(pair)))
                open += matchChildElements(m_before, m_after, pair);
        }
        sort();
        return m_changes;
    }

private:
    // A shortcut while the user types: most of the file is unchanged between two keystrokes.
    bool hasIdenticalText(const Pair &pair) const
    {
        const auto written = [](const Document &document, int element) {
            const TextRange whole = document.elements().at(element).whole;
            return QStringView(document.text()).sliced(whole.start, whole.size);
        };
        return pair.before >= 0 && pair.after >= 0
            && written(m_before, pair.before) == written(m_after, pair.after);
    }

    const ConfElement &elementOfPair(const Pair &pair) const
    {
        return pair.after >= 0 ? m_after.elements().at(pair.after)
                               : m_before.elements().at(pair.before);
    }

    Message subject(const Pair &pair) const
    {
        return pair.after >= 0 ? subjectOf(m_after, pair.after) : subjectOf(m_before, pair.before);
    }

    Effect effect(const Pair &pair, QStringView attribute, bool added) const
    {
        return pair.after >= 0 ? effectOf(m_after, pair.after, attribute, added)
                               : effectOf(m_before, pair.before, attribute, added);
    }

    // --- whole elements ---

    // "agent=fence_ipmilan, passwd=***", or the devices of a method.
    static QString elementSummaryText(const Document &document, const ConfElement &element)
    {
        QStringList attributeTexts;
        for (const ConfAttribute &attribute : element.attributes)
            attributeTexts << attribute.name + u'='
                    + (isSecret(attribute.name) ? QStringLiteral("***")
                                                : shownValue(attribute.value));
        if (element.name == u"method") {
            attributeTexts.clear();
            for (const int child : element.children)
                attributeTexts << shownValue(document.elements().at(child).value(u"name"));
        }
        constexpr qsizetype mostWords = 12;
        return attributeTexts.mid(0, mostWords).join(QStringLiteral(", "));
    }

    void reportAddedOrRemoved(const Pair &pair)
    {
        ConfChange change;
        const bool added = pair.after >= 0;
        change.effect = effect(pair, {}, added);
        change.needsClusterStop = needsClusterStop(change.effect, elementOfPair(pair), {});
        const Document &document = added ? m_after : m_before;
        const QString content = elementSummaryText(document, elementOfPair(pair));
        change.text = added ? Message::tr("%1 added (%2)", {MessageList{subject(pair)}, content})
                            : Message::tr("%1 removed", {MessageList{subject(pair)}});
        if (added && content.isEmpty())
            change.text = Message::tr("%1 added", {MessageList{subject(pair)}});
        (added ? change.after : change.before) = document.span(elementOfPair(pair).startTag);
        m_changes << change;
    }

    // --- attributes ---

    void compare(const Pair &pair)
    {
        const ConfElement &before = m_before.elements().at(pair.before);
        const ConfElement &after = m_after.elements().at(pair.after);
        if (pair.before == 0 && before.name != after.name)
            reportAddedOrRemoved({-1, pair.after});
        for (const ConfAttribute &attribute : before.attributes) {
            const ConfAttribute *now = after.attribute(attribute.name);
            if (!now || now->value != attribute.value)
                reportAttribute(pair, &attribute, now);
        }
        for (const ConfAttribute &attribute : after.attributes) {
            if (!before.attribute(attribute.name))
                reportAttribute(pair, nullptr, &attribute);
        }
        compareOrder(pair);
    }

    void reportAttribute(const Pair &pair, const ConfAttribute *before, const ConfAttribute *after)
    {
        const QString name = after ? after->name : before->name;
        ConfChange change;
        change.effect = effect(pair, name, !before);
        change.needsClusterStop = needsClusterStop(change.effect, elementOfPair(pair), name);
        if (before)
            change.before = m_before.span(before->range);
        if (after)
            change.after = m_after.span(after->range);
        const auto value = [](const ConfAttribute *confAttribute) {
            return confAttribute ? std::optional(shownValue(confAttribute->value)) : std::nullopt;
        };
        change.text = changeText({MessageList{subject(pair)}, attributeLabelOf(name)},
                                 value(before), value(after), isSecret(name));
        m_changes << change;
    }

    // Methods, and the devices within a method, run in file order.
    void compareOrder(const Pair &pair)
    {
        const ConfElement &after = m_after.elements().at(pair.after);
        const bool ordered = after.name == u"fence" || after.name == u"method";
        if (!ordered)
            return;
        QList<int> places;
        for (const Pair &child : matchChildElements(m_before, m_after, pair)) {
            if (child.before >= 0 && child.after >= 0)
                places << child.after;
        }
        if (std::is_sorted(places.begin(), places.end()))
            return;
        const int subjectElement = after.name == u"fence" ? after.parent : pair.after;
        m_changes << ConfChange{Message::tr("%1: fencing order changed",
                                            {MessageList{subjectOf(m_after, subjectElement)}}),
                                Effect::Live,
                                m_before.span(m_before.elements().at(pair.before).startTag),
                                m_after.span(after.startTag)};
    }

    void sort()
    {
        const auto line = [](const ConfChange &change) {
            const TextSpan span = change.after ? *change.after : *change.before;
            return std::pair(span.line, span.column);
        };
        std::stable_sort(m_changes.begin(), m_changes.end(),
                         [&](const auto &a, const auto &b) { return line(a) < line(b); });
    }

    const Document &m_before;
    const Document &m_after;
    QList<ConfChange> m_changes;
};
} // namespace

Message effectText(Effect effect)
{
    switch (effect) {
    case Effect::Live:
        return Message::tr("takes effect immediately");
    case Effect::QuorumDaemon:
        return Message::tr("needs a restart of qdiskd on each node");
    case Effect::QuorumDisk:
        return Message::tr("needs qdiskd to be started on each node");
    case Effect::Cluster:
        return Message::tr("needs a restart of cman on all nodes");
    case Effect::ServiceManager:
        return Message::tr("needs rgmanager to be started on each node");
    case Effect::Corosync:
        return Message::tr("needs a restart of corosync on each node");
    case Effect::QuorumServer:
        return Message::tr("needs a restart of corosync-qdevice on each node");
    }
    return {};
}

QList<ConfChange> changesOf(const Document &before, const Document &after)
{
    return Comparison(before, after).changes();
}

Expected<void> checkWellFormed(const QByteArray &text)
{
    if (!looksLikeCorosync(text))
        return Document::fromBytes(text).map([](const Document &) {});
    const QString decoded = QString::fromUtf8(text);
    const CorosyncText conf(decoded);
    if (!conf.fault())
        return {};
    return failureAt(decoded, conf.fault()->at.start, conf.fault()->what);
}

Expected<QList<ConfChange>> changesBetween(const QByteArray &before, const QByteArray &after)
{
    if (looksLikeCorosync(after) && looksLikeCorosync(before))
        return checkWellFormed(before).and_then([&] { return checkWellFormed(after); }).map([&] {
            return changesOf(CorosyncText(QString::fromUtf8(before)),
                             CorosyncText(QString::fromUtf8(after)));
        });
    return Document::fromBytes(before).and_then([&](const Document &from) {
        return Document::fromBytes(after).map(
            [&](const Document &to) { return changesOf(from, to); });
    });
}
} // namespace Core
