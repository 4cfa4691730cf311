// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/secretrestore.h"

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
struct WrittenSecret {
    TextRange range;
    QString value; // as written
    SecretPlace place = {};
    // Distinguishes secrets at equal places: the node of a <device>, or the start of a command.
    QString context = {};
    bool isCommented = false;

    bool isMask() const { return QString(value).remove(u'\n') == u"***"; }
};

QString nameInTag(const QString &tag)
{
    static const QRegularExpression name(uR"x(\sname\s*=\s*(?:"([^"]*)"|'([^']*)'))x"_s);
    const QRegularExpressionMatch match = name.match(tag);
    return match.hasMatch() ? match.captured(match.lastCapturedIndex()) : QString();
}

// Works on the raw text, so that it also finds secrets in comments and in malformed files.
void locateInXml(const QString &text, WrittenSecret &secret)
{
    static const QRegularExpression attribute(uR"x(([\w.-]+)\s*=\s*(?:"([^"]*)|'([^']*))?$)x"_s);
    static const QRegularExpression element(uR"(^<([\w.:-]+))"_s);
    static const QRegularExpression wholeTag(uR"x(<(?:"[^"<]*"|'[^'<]*'|[^<>])*)x"_s);
    const auto tagAt = [&](qsizetype start) { return wholeTag.match(text, start).captured(); };
    const qsizetype at = secret.range.start;
    const qsizetype begin = std::max<qsizetype>(0, text.lastIndexOf(u'<', at));
    const QString tag = tagAt(begin);
    const QRegularExpressionMatch before = attribute.match(text.mid(begin, at - begin));
    secret.place = {element.match(tag).captured(1), nameInTag(tag), before.captured(1)};
    secret.context = masked(before.captured(2) + before.captured(3));
    if (secret.place.element == u"device") {
        if (const qsizetype node = text.lastIndexOf(u"<clusternode", at); node >= 0)
            secret.context = nameInTag(tagAt(node));
    }
    secret.isCommented = text.lastIndexOf(u"<!--", at) > text.lastIndexOf(u"-->", at);
}

void locateInCorosync(const QString &text, WrittenSecret &secret)
{
    static const QRegularExpression setting(uR"(^\s*(#?)[#\s]*([^:\s]*)\s*:?(.*)$)"_s);
    const qsizetype begin = text.lastIndexOf(u'\n', secret.range.start) + 1;
    const QRegularExpressionMatch line = setting.match(text.mid(begin, secret.range.start - begin));
    const QString key = line.captured(2);
    secret.place = {key == u"key" ? u"totem"_s : u"corosync.conf"_s, {}, key};
    secret.context = masked(line.captured(3)).simplified();
    secret.isCommented = line.capturedLength(1) > 0;
}

QList<WrittenSecret> writtenSecrets(const QString &text, bool isCorosync)
{
    QList<WrittenSecret> secrets;
    for (const TextRange &range : secretRanges(text)) {
        secrets.append({range, text.mid(range.start, range.size)});
        (isCorosync ? locateInCorosync : locateInXml)(text, secrets.last());
    }
    return secrets;
}

QList<WrittenSecret> usableSecrets(const QByteArray &file, bool isCorosync)
{
    static const QRegularExpression markupOrLineBreak(u"[<>\\n]"_s);
    const bool mayHaveOpenQuote = !isCorosync && !Document::fromBytes(file);
    QList<WrittenSecret> secrets = writtenSecrets(ConfText::fromBytes(file).text, isCorosync);
    secrets.removeIf([&](const WrittenSecret &secret) {
        return secret.isMask() || (mayHaveOpenQuote && secret.value.contains(markupOrLineBreak));
    });
    return secrets;
}

bool haveSamePlace(const WrittenSecret &a, const WrittenSecret &b)
{
    return a.place == b.place && a.context == b.context && a.isCommented == b.isCommented;
}

// The secret may be on <fencedevice> in one version and on its <device> in the other, and a line
// may have been commented out. A commented password is never put back into use: it may be outdated.
bool hasMovedTo(const WrittenSecret &source, const WrittenSecret &mask)
{
    if (source.isCommented || source.place.attribute != mask.place.attribute
        || source.place.owner != mask.place.owner)
        return false;
    return source.place.element == mask.place.element ? source.context == mask.context
                                                      : !mask.place.owner.isEmpty();
}

// `earlier` is the number of masks at the same place before this one.
std::optional<QString> hiddenSecret(const WrittenSecret &mask, qsizetype earlier,
                                    const QList<QList<WrittenSecret>> &files)
{
    for (const auto matches : {haveSamePlace, hasMovedTo}) {
        for (const QList<WrittenSecret> &secrets : files) {
            QStringList values;
            for (const WrittenSecret &source : secrets) {
                if (matches(source, mask))
                    values << source.value;
            }
            if (!values.isEmpty())
                return values.value(earlier, values.last());
        }
    }
    return std::nullopt;
}

QString escapedForQuote(QString secret, QChar quote)
{
    if (quote == u'"')
        secret.replace(u'"', u"&quot;"_s);
    else if (quote == u'\'')
        secret.replace(u'\'', u"&apos;"_s);
    return secret;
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

RestoredSecrets restoreSecrets(const QByteArray &masked, const QByteArrayList &current,
                               const QHash<SecretPlace, QString> &entered)
{
    const bool isCorosync = looksLikeCorosync(masked);
    const ConfText file = ConfText::fromBytes(masked);
    QList<QList<WrittenSecret>> sources;
    for (const QByteArray &bytes : current)
        sources << usableSecrets(bytes, isCorosync);
    const QList<WrittenSecret> secrets = writtenSecrets(file.text, isCorosync);
    RestoredSecrets restored;
    QList<TextEdit> edits;
    for (auto mask = secrets.begin(); mask != secrets.end(); ++mask) {
        if (!mask->isMask())
            continue;
        const qsizetype earlier
            = std::count_if(secrets.begin(), mask, [&](const WrittenSecret &other) {
                  return haveSamePlace(other, *mask);
              });
        std::optional<QString> secret = hiddenSecret(*mask, earlier, sources);
        if (const auto typed = entered.constFind(mask->place); typed != entered.constEnd())
            secret = isCorosync ? *typed : typed->toHtmlEscaped();
        const QChar quote
            = isCorosync || mask->range.start == 0 ? QChar() : file.text.at(mask->range.start - 1);
        if (secret && !(mask->isCommented && !isCorosync && secret->contains(u"--")))
            edits.append({mask->range.start, mask->range.size, escapedForQuote(*secret, quote)});
        else if (!mask->isCommented && !restored.missing.contains(mask->place))
            restored.missing << mask->place;
    }
    restored.text = edits.isEmpty() ? masked : file.encoded(applied(file.text, edits));
    return restored;
}

QList<SecretPlace> maskedSecretsOf(const QByteArray &text)
{
    return restoreSecrets(text, {}).missing;
}
} // namespace Core
