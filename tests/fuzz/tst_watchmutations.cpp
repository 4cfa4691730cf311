// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/wholefile.h"
#include "core/config/safefile.h"
#include "core/watch/bodytemplate.h"
#include "core/watch/oauthclient.h"
#include "core/watch/serverreply.h"
#include "core/watch/watchconfig.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Watch;
using namespace Qt::StringLiterals;

namespace
{
constexpr quint32 seed = 20260302; // the same mutations on every run
constexpr int rounds = 2000;

QByteArray mutated(QByteArray text, QRandomGenerator &random)
{
    static const QByteArrayList pieces{"\"",      "{{",     "}}",    "|",      "[",    "\\u0000",
                                       "\\ud800", "\xFF",   "-1",    "@",      "null", "{}",
                                       "[]",      "\\r\\n", "1e999", "$choose"};
    for (quint32 i = random.bounded(1u, 4u); i > 0; --i) {
        const auto at = qsizetype(random.bounded(quint32(text.size())));
        text.replace(at, std::min<qsizetype>(text.size() - at, random.bounded(4)),
                     pieces.at(random.bounded(int(pieces.size()))));
    }
    return text;
}
} // namespace

// A damaged configuration or template is either usable or refused with a reason.
class TstWatchMutations : public QObject
{
    Q_OBJECT
private slots:
    void survivesADamagedConfiguration()
    {
        const QTemporaryDir folder;
        for (const QString &name :
             {u"ssh-key"_s, u"smtp-password"_s, u"slack-url"_s, u"heartbeat-url"_s})
            QVERIFY(writeAtomically(folder.filePath(name), "https://example.org/hunter2"));
        QVERIFY(
            writeAtomically(folder.filePath(u"production.json"_s),
                            "{\"formatVersion\":1,\"name\":\"duo\",\"machines\":[{\"name\":\"n1\","
                            "\"address\":\"127.0.0.1\"}]}"));
        const QByteArray sample
            = readSmallFile(Testing::source(u"resources/watch/watch.example.json"_s)).value();
        QVERIFY(parseWatchConfig(sample, {folder.path()}));
        QRandomGenerator random(seed);
        for (int round = 0; round < rounds; ++round) {
            const QByteArray text = mutated(sample, random);
            if (const Expected<WatchConfig> config = parseWatchConfig(text, {folder.path()})) {
                QVERIFY2(!config->clusters.isEmpty(), text.constData());
                QVERIFY2(std::ranges::count(config->targets, nullptr, &NamedTarget::target) == 0,
                         text.constData());
            } else {
                const QString reason = logText(config.error().what);
                QVERIFY2(!reason.isEmpty() && !reason.contains(u"hunter2"), text.constData());
            }
        }
    }

    void survivesADamagedTokenReply()
    {
        const QByteArray sample
            = "{\"token_type\":\"Bearer\",\"expires_in\":3599,\"access_token\":\"hunter2\"}";
        QCOMPARE(parseAccessToken(sample).value().lifetime.count(), 3599);
        const auto isPrintable = [](const QString &text) {
            return std::ranges::all_of(text, [](QChar character) { return character.isPrint(); });
        };
        QRandomGenerator random(seed);
        for (int round = 0; round < rounds; ++round) {
            const QByteArray text = mutated(sample, random);
            const Expected<AccessToken> token = parseAccessToken(text);
            QVERIFY2(token ? isPrintable(token->value) && token->lifetime.count() >= 0
                           : !logText(token.error().what).contains(u"hunter2"),
                     text.constData());
            const QString excerpt = replyExcerpt(text, {.url = {}, .token = u"hunter2"_s});
            QVERIFY2(isPrintable(excerpt) && !excerpt.contains(u"hunter2"), text.constData());
        }
    }

    void survivesADamagedBodyTemplate()
    {
        const QByteArray sample = readSmallFile(BodyTemplate::builtInPath(u"ntfy"_s)).value();
        const Alert alert = testAlert(QDateTime::currentDateTimeUtc());
        QRandomGenerator random(seed);
        for (int round = 0; round < rounds; ++round) {
            const QByteArray text = mutated(sample, random);
            const Expected<BodyTemplate> body = BodyTemplate::parse(text);
            QVERIFY2(body ? !body->render(alert, {}).isEmpty() : !body.error().what.isEmpty(),
                     text.constData());
        }
    }
};

BINOME_TEST(TstWatchMutations)
#include "tst_watchmutations.moc"
