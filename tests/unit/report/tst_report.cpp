// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentsummary.h"
#include "core/report/keyfigures.h"
#include "core/report/pdffont.h"
#include "core/report/recommendations.h"
#include "core/report/reportexport.h"
#include "tests/incidentsample.h"
#include "tests/testmain.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QSet>
#include <QTest>
#include <QTranslator>
#include <QXmlStreamReader>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
const QDateTime night(QDate(2025, 12, 19), QTime(2, 14, 6), Qt::UTC);
const QDateTime morning = night.addSecs(21'600);

QByteArray exportedReportBytes(const IncidentRecord &incident, ReportFormat format)
{
    return exportIncidentReport(u"pve-ha"_s, incident, morning, format);
}

QString markdownOf(const IncidentRecord &incident)
{
    return QString::fromUtf8(exportedReportBytes(incident, ReportFormat::Markdown));
}

struct PdfText {
    QPointF position;
    QByteArray text;
};

QList<PdfText> textsOf(const QByteArray &pdf)
{
    static const QRegularExpression stream(u"/Length ([0-9]+) >>\nstream\n"_s);
    static const QRegularExpression text(u"([-0-9.]+) ([-0-9.]+) Td <([0-9a-f]*)> Tj"_s);
    QList<PdfText> texts;
    for (const QRegularExpressionMatch &page : stream.globalMatch(QString::fromLatin1(pdf))) {
        const QByteArray content = qUncompress(
            QByteArray(4, '\0') + pdf.mid(page.capturedEnd(), page.captured(1).toInt()));
        for (const QRegularExpressionMatch &line : text.globalMatch(QString::fromLatin1(content))) {
            texts << PdfText{{line.captured(1).toDouble(), line.captured(2).toDouble()},
                             QByteArray::fromHex(line.captured(3).toLatin1())};
        }
    }
    return texts;
}

QByteArray joinedTextOf(const QByteArray &pdf)
{
    QByteArray joined;
    for (const PdfText &line : textsOf(pdf))
        joined += line.text;
    return joined;
}
} // namespace

class TstReport : public QObject
{
    Q_OBJECT
private slots:
    void everyFormatHasEveryPart()
    {
        const IncidentRecord incident = IncidentSample::nodeFailure(night);
        const QByteArrayList formats{
            exportedReportBytes(incident, ReportFormat::Markdown),
            exportedReportBytes(incident, ReportFormat::Html),
            joinedTextOf(exportedReportBytes(incident, ReportFormat::Pdf))};
        for (const QByteArray &report : formats) {
            for (const char *part :
                 {"pve-ha: Node node2 lost", "lasted 38 min.", "No data was lost.",
                  "103 testing: about 8 min 10 s", "(inferred)", "(measured)", "A processor failed",
                  "Failure detected", "within the prediction", "Before the incident",
                  "103 testing: stopped", "After the incident", "ipmitool chassis power on",
                  "Check the hardware", "has not been acknowledged"})
                QVERIFY2(report.contains(part), part);
        }
    }

    void theFirstPageIsCompleteEvenWithManyGuests()
    {
        IncidentRecord incident = IncidentSample::nodeFailure(night);
        for (int i = 0; i < 200; ++i)
            incident.outages << IncidentOutage{u"guest %1"_s.arg(i), night, night.addSecs(i)};
        QByteArray page;
        for (const PdfText &line : textsOf(exportedReportBytes(incident, ReportFormat::Pdf))) {
            if (line.text.startsWith("1 / "))
                break;
            page += line.text;
        }
        for (const char *part : {"lasted 38 min", "No data was lost", "guest 199",
                                 "8 longest of 202", "Likely cause", "Check the hardware"})
            QVERIFY2(page.contains(part), part);
        QVERIFY(!page.contains("A processor failed") && !page.contains("Appendix"));
    }

    void theChartPlacesEachOutageInTime()
    {
        IncidentRecord incident = IncidentSample::nodeFailure(night);
        incident.from = night;
        incident.until = night.addSecs(300);
        incident.outages = {{u"late"_s, night.addSecs(200), night.addSecs(300)},
                            {u"lost"_s, night.addSecs(100)}};
        const QString report = markdownOf(incident);
        QVERIFY(report.contains(u"| late | "_s + QString(20, u'░') + QString(10, u'█')
                                + u" | 100 s"_s));
        QVERIFY(report.contains(u"| lost | "_s + QString(10, u'░') + u'█' + QString(19, u'░')
                                + u" | end unknown"_s));
    }

    void unknownStateIsNotReportedAsGood()
    {
        const QString report = markdownOf(
            IncidentSample::brief(u"u-1"_s, IncidentType::ClusterUnreachable, {}, night));
        QVERIFY(report.contains(u"The state of the guests was unknown"));
        QVERIFY(report.contains(u"It is not known whether data was lost."));
        QCOMPARE(report.count(u"Not observed."_s), 3);
        QVERIFY(!report.contains(u"No outage") && !report.contains(u"No guest outage"));
    }

    void anOutageWithoutAnEndHasNoFinalDuration()
    {
        IncidentRecord incident = IncidentSample::nodeFailure(night);
        incident.outages[0].until = {};
        QCOMPARE(rendered(longestOutageText(incident, morning)), u"102 files: end unknown"_s);
        QCOMPARE(rendered(failoverTimeText(incident)), u"Nothing to compare"_s);
        incident.until = {};
        QCOMPARE(rendered(longestOutageText(incident, morning)), u"102 files: 6 h so far"_s);
        QVERIFY(markdownOf(incident).contains(u"is still ongoing"));
        QVERIFY(!markdownOf(incident).contains(u"After the incident"));
    }

    void anIncidentWithoutAKnownEndHasNoDuration()
    {
        const IncidentRecord known = IncidentSample::nodeFailure(night);
        for (const TimelineEntry &end :
             {unloggedEndEntry(known.until), unobservedEndEntry(known.until, morning)}) {
            IncidentRecord incident = known;
            incident.timeline << end;
            QCOMPARE(rendered(statusOf(incident)), u"End unknown"_s);
            QVERIFY(!markdownOf(incident).contains(u"and lasted"));
            incident.until = morning; // from another source
            QVERIFY(markdownOf(incident).contains(u"and lasted"));
        }
    }

    void theReportShowsGuestNames()
    {
        IncidentRecord incident = IncidentSample::nodeFailure(night);
        incident.outages = {{.guest = u"100"_s,
                             .from = night,
                             .until = night.addSecs(74),
                             .predicted = 44s,
                             .replicaAt = night.addSecs(-60)}};
        incident.guestNames = {{u"100"_s, u"web"_s}};
        const QString report = markdownOf(incident);
        QCOMPARE(report.count(u"| 100 web |"_s), 4); // the chart and three tables
        QVERIFY(report.contains(u"100 web: 74 s") && report.contains(u"predicted for 100 web"));
    }

    void aGuestThatIsStillDownIsChartedAndListedFirst()
    {
        IncidentRecord incident = IncidentSample::nodeFailure(night);
        incident.until = {};
        for (int i = 0; i < 10; ++i)
            incident.outages << IncidentOutage{u"guest %1"_s.arg(i), night, night.addSecs(60)};
        incident.outages << IncidentOutage{u"down"_s, morning.addSecs(-5)};
        const QString report = markdownOf(incident);
        QCOMPARE(report.count(u"| down |"_s), 2);
        QVERIFY(report.lastIndexOf(u"| down |"_s) < report.lastIndexOf(u"| 103 testing |"_s));
        QVERIFY(report.contains(u"8 of 13 outages"));
    }

    void theReportStatesGapsInMonitoring()
    {
        for (const IncidentOrigin origin : {IncidentOrigin::Observed, IncidentOrigin::Watcher}) {
            IncidentRecord incident = IncidentSample::nodeFailure(night);
            incident.origin = origin;
            QVERIFY(markdownOf(incident).contains(u"as it happened"));
            incident.timeline << monitoringStoppedEntry(night.addSecs(400));
            QVERIFY(markdownOf(incident).contains(u"Monitoring was interrupted"));
            incident.before = {};
            QVERIFY(markdownOf(incident).contains(u"started after the incident began"));
            QVERIFY(!markdownOf(incident).contains(u"as it happened"));
        }
    }

    void plannedCommandsAreNotReportedAsRun()
    {
        const QString report = markdownOf(IncidentSample::nodeFailure(night));
        QVERIFY(report.contains(u"may contain placeholders") && !report.contains(u"Commands run"));
    }

    void aSlowRecoveryIsPointedOut()
    {
        IncidentRecord incident = IncidentSample::nodeFailure(night);
        QVERIFY(!markdownOf(incident).contains(u"longer than predicted"));
        incident.outages[0].predicted = 44s;
        incident.outages[0].predictedLeast.reset(); // as 1.0 stored it
        QVERIFY(
            markdownOf(incident).contains(u"| 102 files | at most 44 s | 74 s | 30 s longer |"));
        QVERIFY(markdownOf(incident).contains(u"longer than predicted for 102 files"));
    }

    void guestsThatStayedDownWithoutHaAreNamed()
    {
        IncidentRecord incident = IncidentSample::nodeFailure(night);
        QVERIFY(!markdownOf(incident).contains(u"outside HA"));
        incident.outages[0].guest = u"102"_s;
        incident.guestNames.insert(u"102"_s, u"files"_s);
        incident.before.guests = {{.name = u"102 files"_s, .isOutsideHa = true},
                                  {.name = u"1020 spared"_s, .isOutsideHa = true}};
        incident.before = topologyFromJson(topologyToJson(incident.before));
        QVERIFY(markdownOf(incident).contains(u"Guests outside HA do not fail over: 102 files."));
    }

    void plannedWorkWithoutAnOutageNeedsNoChange()
    {
        QVERIFY(recommendationsFor(
                    IncidentSample::brief(u"m-1"_s, IncidentType::Maintenance, u"node1"_s, night))
                    .isEmpty());
    }

    void theReportIsInTheLanguageOfTheProgram()
    {
        QTranslator french;
        QVERIFY(french.load(u":/i18n/fr.qm"_s));
        QCoreApplication::installTranslator(&french);
        const IncidentRecord incident = IncidentSample::nodeFailure(night);
        QVERIFY(markdownOf(incident).contains(u"## Résumé"));
        const QByteArray pdf = joinedTextOf(exportedReportBytes(incident, ReportFormat::Pdf));
        QVERIFY(pdf.contains("R\xe9sum\xe9") && pdf.contains("n\x9cud"));
        QVERIFY(!pdf.contains("[U+"));
    }

    void markupStaysTextInHtml()
    {
        QXmlStreamReader html(
            exportedReportBytes(IncidentSample::withMarkup(night), ReportFormat::Html));
        QSet<QString> elements;
        QString text;
        while (!html.atEnd()) {
            if (html.readNext() == QXmlStreamReader::StartElement)
                elements << html.name().toString();
            else if (html.isCharacters())
                text += html.text();
        }
        QVERIFY2(!html.hasError(), qPrintable(html.errorString()));
        QVERIFY(elements.contains(u"table"_s) && !elements.contains(u"b"_s));
        QVERIFY(text.count(IncidentSample::markup) > 10);
    }

    void markupStaysTextInPdf()
    {
        const QByteArray text = joinedTextOf(
            exportedReportBytes(IncidentSample::withMarkup(night), ReportFormat::Pdf));
        QVERIFY(text.count(IncidentSample::markup.toLatin1()) > 10);
        QVERIFY(!text.contains('\x1b'));
    }

    void aNoteLongerThanAPageIsPrintedWhole()
    {
        IncidentRecord incident = IncidentSample::nodeFailure(night);
        incident.notes = {{night, u"operator"_s, QString(10'000, u'@')}};
        const QByteArray pdf = exportedReportBytes(incident, ReportFormat::Pdf);
        QCOMPARE(joinedTextOf(pdf).count('@'), 10'000);
        for (const PdfText &line : textsOf(pdf)) {
            QVERIFY(QRectF(50, 20, 495, 780).contains(line.position));
            if (line.text.startsWith('@'))
                QVERIFY(line.position.x() + Report::widthOf(line.text, {.size = 9}) < 545);
        }
    }

    void thePdfIndexPointsAtEveryObject()
    {
        const QByteArray pdf
            = exportedReportBytes(IncidentSample::nodeFailure(night), ReportFormat::Pdf);
        const qsizetype start = pdf.mid(pdf.lastIndexOf("startxref")).split('\n')[1].toInt();
        const QByteArrayList index = pdf.mid(start).split('\n');
        QCOMPARE(index[0], "xref");
        const int objects = index[1].split(' ')[1].toInt();
        QCOMPARE(objects, pdf.count("\nendobj\n") + 1);
        for (int object = 1; object < objects; ++object) {
            QVERIFY(pdf.mid(index[2 + object].left(10).toInt())
                        .startsWith(QByteArray::number(object) + " 0 obj"));
        }
    }

    void noCharacterIsDroppedFromAPdf()
    {
        QCOMPARE(Report::winAnsi(u"€œŸ č → 中😀"_s), "\x80\x9c\x9f c -> [U+4E2D][U+1F600]");
    }

    void theFormatIsDetectedFromTheSuffix()
    {
        QCOMPARE(reportFormatOf(u"PDF"_s), ReportFormat::Pdf);
        QCOMPARE(reportFormatOf(u"html"_s), ReportFormat::Html);
        QCOMPARE(reportFormatOf(u"md"_s), ReportFormat::Markdown);
        QVERIFY(!reportFormatOf(u"docx"_s));
    }
};

BINOME_TEST(TstReport)
#include "tst_report.moc"
