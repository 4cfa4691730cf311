// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/wholefile.h"
#include "core/config/safefile.h"
#include "core/setup/setupspec.h"
#include "core/watch/watchconfig.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QJsonDocument>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray profileSample = R"({"formatVersion": 1, "name": "duo", "setup": {}, "machines": [
    {"name": "a", "address": "10.0.0.1", "setup": {}}, {"name": "b", "address": "10.0.0.2"}]})";
const QByteArray watchSample
    = "{\"clusters\": [{\"profile\": \"profile.json\"}], \"metrics\": {},\n"
      "    \"heartbeat\": {\"url\": \"http://a\"}, \"targets\": [\n"
      "    {\"type\": \"mail\", \"server\": \"a\", \"from\": \"a@example.org\", \"to\": "
      "[\"b@example.org\"]},\n"
      "    {\"type\": \"command\", \"command\": [\"/bin/sh\"]}, {\"type\": \"webhook\", \"url\": "
      "\"http://a\"},\n"
      "    {\"type\": \"ntfy\", \"url\": \"http://a\", \"topic\": \"a\"}]}";

QByteArray sourceText(const QString &path)
{
    return readSmallFile(Testing::source(path)).value_or(QByteArray());
}

// `path` is like "machines/0/setup/disk".
QJsonValue withValue(const QJsonValue &parent, const QStringList &path, const QJsonValue &value)
{
    if (path.isEmpty())
        return value;
    if (parent.isArray()) {
        QJsonArray items = parent.toArray();
        items.replace(path.first().toInt(),
                      withValue(items.at(path.first().toInt()), path.mid(1), value));
        return items;
    }
    QJsonObject object = parent.toObject();
    object.insert(path.first(), withValue(object.value(path.first()), path.mid(1), value));
    return object;
}

QJsonObject schemaAt(QJsonObject schema, const QStringList &path)
{
    for (const QString &step : path)
        schema = step.front().isDigit() ? schema[u"items"].toObject()
                                        : schema[u"properties"].toObject()[step].toObject();
    return schema;
}

// The items of "…: a, b, c." at the end of a message.
QStringList itemsListedInMessage(const QString &text)
{
    QStringList items = text.section(u": "_s, -1).chopped(text.isEmpty() ? 0 : 1).split(u", "_s);
    items.sort();
    return items;
}
} // namespace

// The schemas and the reference pages must match the keys and values that the parsers list.
class TstSchemas : public QObject
{
    Q_OBJECT
    // The error, or the first warning, for the sample with one value replaced.
    QString parseMessageFor(bool isWatch, const QStringList &path, const QJsonValue &value) const
    {
        const QJsonObject sample
            = QJsonDocument::fromJson(isWatch ? watchSample : profileSample).object();
        const QByteArray json = QJsonDocument(withValue(sample, path, value).toObject()).toJson();
        if (isWatch) {
            const auto config = Watch::parseWatchConfig(json, {m_folder.path()});
            return logText(config ? config->warnings.value(0) : config.error().what);
        }
        const Expected<CheckedProfile> checked = checkProfile(json);
        if (!checked)
            return logText(checked.error().what);
        const Expected<SetupSpec> spec = setupSpecOf(checked->profile);
        return logText(spec ? checked->warnings.value(0) : spec.error().what);
    }
    QTemporaryDir m_folder;

private slots:
    void initTestCase()
    {
        QVERIFY(writeAtomically(m_folder.filePath(u"profile.json"_s), profileSample));
    }

    void eachObjectHasTheKeysOfItsSchema_data()
    {
        QTest::addColumn<QString>("format");
        QTest::addColumn<QString>("places"); // the objects that together have every key
        QTest::addColumn<QString>("reference");
        const auto row = [](const QString &format, const QString &places,
                            const QString &reference) {
            QTest::newRow(qPrintable(format + u' ' + places)) << format << places << reference;
        };
        for (const QString &place : {u""_s, u"machines/0"_s})
            row(u"profile"_s, place, u"docs/files.md"_s);
        for (const QString &place : {u"setup"_s, u"machines/0/setup"_s})
            row(u"profile"_s, place, u"docs/man/binomectl-setup.1"_s);
        for (const QString &places : {u""_s, u"clusters/0"_s, u"heartbeat"_s, u"metrics"_s,
                                      u"targets/0 targets/1 targets/2 targets/3"_s})
            row(u"watch"_s, places, u"docs/man/binomectl-watch.1"_s);
    }
    void eachObjectHasTheKeysOfItsSchema()
    {
        QFETCH(QString, format);
        QFETCH(QString, places);
        QFETCH(QString, reference);
        const bool isWatch = format == u"watch";
        const QJsonObject schema
            = QJsonDocument::fromJson(sourceText(u"resources/schemas/%1.schema.json"_s.arg(format)))
                  .object();
        const QString page = QString::fromUtf8(sourceText(reference));
        QStringList keys;
        QJsonObject properties;
        for (const QString &place : places.split(u' ')) {
            const QStringList path = place.split(u'/', Qt::SkipEmptyParts);
            properties = schemaAt(schema, path)[u"properties"].toObject();
            for (const QString &key :
                 itemsListedInMessage(parseMessageFor(isWatch, path + QStringList{u"qqq"_s}, 1))) {
                keys << key;
                if (key == u"$schema")
                    continue;
                QVERIFY2(page.contains(QRegularExpression(uR"((`|Cm (\w+ , )*)%1\b)"_s.arg(key))),
                         qPrintable(key));
                const QJsonObject property = properties[key].toObject();
                const QString refusal = parseMessageFor(isWatch, path + QStringList{key}, 0.5);
                QVERIFY2(refusal.contains(key) || refusal.contains(u"Cannot be combined"),
                         qPrintable(key + u": "_s + refusal));
                const QHash<QString, QString> words{
                    {u"integer"_s, u"an integer from %1 to"_s.arg(property[u"minimum"].toInt())},
                    {u"boolean"_s, u"true or false"_s},
                    {u"array"_s, u"a list"_s},
                    {u"object"_s, u"an object"_s}};
                QVERIFY2(refusal.contains(words.value(property[u"type"].toString())),
                         qPrintable(refusal));
                QStringList values = property[u"enum"].toVariant().toStringList();
                values.sort();
                if (!values.isEmpty())
                    QCOMPARE(itemsListedInMessage(
                                 parseMessageFor(isWatch, path + QStringList{key}, u"qqq"_s)),
                             values);
            }
        }
        keys.removeDuplicates();
        keys.sort();
        QCOMPARE(keys, properties.keys());
    }
};

BINOME_TEST(TstSchemas)
#include "tst_schemas.moc"
