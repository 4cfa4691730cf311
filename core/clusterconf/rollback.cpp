// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/rollback.h"

#include "core/clusterconf/corosynctext.h"
#include "core/clusterconf/edit.h"
#include "core/clusterconf/secretmask.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
// Works on the raw text, so that it also finds secrets in comments and in malformed files.
SecretPlace secretLocationAt(const QString &text, TextRange secret)
{
    static const QRegularExpression nameOf(uR"x(\sname\s*=\s*(?:"([^"]*)"|'([^']*)'))x"_s);
    static const QRegularExpression attribute(uR"(([\w.-]+)\s*=\s*["']?$)"_s);
    static const QRegularExpression element(uR"(^<([\w.:-]+))"_s);
    const qsizetype begin = std::max<qsizetype>(0, text.lastIndexOf(u'<', secret.start));
    const qsizetype close = text.indexOf(u'>', secret.end());
    const QString tag = text.mid(begin, close < 0 ? -1 : close - begin);
    const QRegularExpressionMatch owner = nameOf.match(tag);
    return {element.match(tag).captured(1),
            owner.hasMatch() ? owner.captured(owner.lastCapturedIndex()) : QString(),
            attribute.match(text.mid(begin, secret.start - begin)).captured(1)};
}

using Secrets = QHash<SecretPlace, QString>; // as written between the quotes

Secrets secretsOf(const QByteArray &bytes)
{
    static const QRegularExpression markupOrLineBreak(u"[<>\\n]"_s);
    const QString text = ConfText::fromBytes(bytes).text;
    Secrets found;
    for (const TextRange &range : secretRanges(text)) {
        const QString value = text.mid(range.start, range.size);
        const SecretPlace place = secretLocationAt(text, range);
        if (!value.contains(markupOrLineBreak) && !found.contains(place)) // skip an unclosed quote
            found.insert(place, value);
    }
    return found;
}

// The sources of passwords, in order of precedence.
QList<Secrets> secretSources(const QByteArrayList &current, const Secrets &enteredSecrets)
{
    QList<Secrets> all(1);
    for (auto it = enteredSecrets.begin(); it != enteredSecrets.end(); ++it)
        all.first().insert(it.key(), it.value().toHtmlEscaped());
    for (const QByteArray &bytes : current)
        all << secretsOf(bytes);
    return all;
}

std::optional<QString> findSecretValue(const SecretPlace &place, const QList<Secrets> &all)
{
    for (const Secrets &secrets : all) {
        if (const auto found = secrets.constFind(place); found != secrets.constEnd())
            return *found;
    }
    // The secret may be on <fencedevice> in one version and on its <device> in the other.
    for (const Secrets &secrets : all) {
        for (auto it = secrets.begin(); it != secrets.end(); ++it) {
            if (it.key().owner == place.owner && it.key().attribute == place.attribute
                && !place.owner.isEmpty())
                return it.value();
        }
    }
    return std::nullopt;
}

bool isInElement(const Document &document, TextRange range)
{
    return std::any_of(document.elements().begin(), document.elements().end(),
                       [&](const ConfElement &element) {
                           return std::any_of(element.attributes.begin(), element.attributes.end(),
                                              [&](const ConfAttribute &attribute) {
                                                  return attribute.valueRange.start == range.start;
                                              });
                       });
}

// Replaces a mask with the secret, escaped for the quotes around it.
TextEdit secretRestoringEdit(const Document &document, TextRange mark, QString secret)
{
    const QChar quote = mark.start > 0 ? document.text().at(mark.start - 1) : QChar();
    if (quote == u'"')
        secret.replace(u'"', u"&quot;"_s);
    else if (quote == u'\'')
        secret.replace(u'\'', u"&apos;"_s);
    return {mark.start, mark.size, secret};
}
} // namespace

size_t qHash(const SecretPlace &place, size_t seed)
{
    return qHashMulti(seed, place.element, place.owner, place.attribute);
}

Message placeText(const SecretPlace &place)
{
    return Message::tr("%1 of %2",
                       {place.attribute, place.owner.isEmpty() ? place.element : place.owner});
}

namespace
{
// A corosync.conf has at most one secret: the network key, which all versions share.
Expected<Rollback> rolledBackCorosync(const QByteArray &kept, const QByteArrayList &current,
                                      quint32 highestKnown,
                                      const QHash<SecretPlace, QString> &enteredSecrets)
{
    constexpr QStringView key = u"totem.key";
    const QString text = QString::fromUtf8(kept);
    const CorosyncText former(text);
    if (former.fault())
        return failureAt(text, former.fault()->at.start, former.fault()->what);
    const Expected<TextEdit> raised = corosyncVersionRaiseEdit(former, highestKnown);
    if (!raised)
        return tl::unexpected(raised.error());
    QList<TextEdit> edits{*raised};
    Rollback rollback;
    rollback.number = raised->text.section(u' ', -1).toUInt();
    if (const CorosyncSetting *secret = former.find(key)) {
        const SecretPlace place{u"totem"_s, {}, secret->key};
        QString now = enteredSecrets.value(place);
        for (const QByteArray &file : current) {
            if (now.isEmpty())
                now = CorosyncText(QString::fromUtf8(file)).value(key);
        }
        if (now.isEmpty())
            rollback.missing << place;
        else
            edits << TextEdit{secret->valueRange.start, secret->valueRange.size, now};
    }
    if (rollback.missing.isEmpty())
        rollback.text = applied(text, edits).toUtf8();
    return rollback;
}
} // namespace

Expected<Rollback> buildRollback(const QByteArray &kept, const QByteArrayList &current,
                                 quint32 highestKnown,
                                 const QHash<SecretPlace, QString> &enteredSecrets)
{
    if (looksLikeCorosync(kept))
        return rolledBackCorosync(kept, current, highestKnown, enteredSecrets);
    const Expected<Document> former = Document::fromBytes(kept);
    if (!former)
        return tl::unexpected(former.error());
    const QList<Secrets> all = secretSources(current, enteredSecrets);
    Rollback rollback;
    QList<TextEdit> edits;
    for (const TextRange &mark : secretRanges(former->text())) {
        if (!QStringView(former->text()).sliced(mark.start, mark.size).startsWith(u"***"))
            continue;
        const SecretPlace place = secretLocationAt(former->text(), mark);
        if (const std::optional<QString> secret = findSecretValue(place, all))
            edits << secretRestoringEdit(*former, mark, *secret);
        else if (isInElement(*former, mark) && !rollback.missing.contains(place))
            rollback.missing << place;
    }
    const Expected<TextEdit> raised = versionRaiseEdit(*former, highestKnown);
    if (!raised)
        return tl::unexpected(raised.error());
    const Expected<Document> restoredDocument = edited(*former, edits + QList<TextEdit>{*raised});
    if (!restoredDocument)
        return tl::unexpected(restoredDocument.error());
    rollback.number = highestKnown + 1;
    if (rollback.missing.isEmpty())
        rollback.text = restoredDocument->bytes();
    return rollback;
}
} // namespace Core
