// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/curveexport.h"

#include "core/base/wholefile.h"
#include "core/diagnostics/filenames.h"
#include "gui/base/openbox.h"
#include "gui/base/svgdrawing.h"
#include "gui/base/words.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QSaveFile>

#include <map>

namespace Gui
{
namespace
{
struct Text {
    Q_DECLARE_TR_FUNCTIONS(Gui::Curves)
};
constexpr QSize page(1200, 600);

QByteArray csvQuotedField(const QString &text)
{
    QByteArray field = text.toUtf8();
    // A spreadsheet would run a name that starts like a formula.
    if (!field.isEmpty() && QByteArray("=+-@\t\r").contains(field.front()))
        field.prepend('\'');
    return field.contains(',') || field.contains('"') || field.contains('\n')
        ? '"' + field.replace('"', "\"\"") + '"'
        : field;
}

QByteArray number(float value)
{
    return QByteArray::number(double(value), 'g', 8);
}

// The unit as written in a file; not translated.
QString csvUnit(CurveUnit unit)
{
    switch (unit) {
    case CurveUnit::Bytes:
        return QStringLiteral(" (B)");
    case CurveUnit::BytesPerSecond:
        return QStringLiteral(" (B/s)");
    case CurveUnit::Requests:
        return QStringLiteral(" (requests)");
    case CurveUnit::WritesPerSecond:
        return QStringLiteral(" (writes/s)");
    case CurveUnit::Seconds:
        return QStringLiteral(" (s)");
    case CurveUnit::Percent:
        return QStringLiteral(" (%)");
    }
    return {};
}

QByteArray heading(const QList<PlottedCurve> &curves, CurveUnit unit, bool coarse)
{
    QByteArray line = "time (UTC)";
    const QString in = csvUnit(unit);
    for (const PlottedCurve &plotted : curves) {
        line += ',' + csvQuotedField(plotted.curveStyle.name + in);
        if (coarse)
            line += ',' + csvQuotedField(plotted.curveStyle.name + QStringLiteral(" minimum") + in)
                + ',' + csvQuotedField(plotted.curveStyle.name + QStringLiteral(" maximum") + in);
    }
    return line + "\r\n";
}

// Adds the legend and the heading to the plot during an export only.
class ExportDecoration
{
public:
    ExportDecoration(CurvePlot &plot, const QString &heading)
        : m_plot(plot),
          m_title(new QCPTextElement(&plot, heading, plot.theme().font(TextSize::Title, true)))
    {
        const Tokens &colors = plot.theme().colors();
        m_title->setTextColor(colors.text);
        plot.plotLayout()->insertRow(0);
        plot.plotLayout()->addElement(0, 0, m_title);
        plot.legend->setFont(plot.theme().font(TextSize::Small));
        plot.legend->setTextColor(colors.text);
        plot.legend->setBrush(colors.panel);
        plot.legend->setBorderPen(QPen(colors.border));
        plot.legend->setVisible(true);
    }
    ~ExportDecoration()
    {
        m_plot.legend->setVisible(false);
        m_plot.plotLayout()->remove(m_title);
        m_plot.plotLayout()->simplify();
    }
    ExportDecoration(const ExportDecoration &) = delete;
    ExportDecoration &operator=(const ExportDecoration &) = delete;

private:
    CurvePlot &m_plot;
    QCPTextElement *const m_title;
};

bool paintPlotToDevice(QPaintDevice &device, CurvePlot &plot)
{
    QCPPainter painter;
    if (!painter.begin(&device))
        return false;
    painter.setMode(QCPPainter::pmVectorized);
    painter.setMode(QCPPainter::pmNoCaching);
    plot.toPainter(&painter, page.width(), page.height());
    return painter.end();
}

bool savePlotImage(CurvePlot &plot, const QString &name, const QString &kind)
{
    if (kind == QStringLiteral("pdf"))
        return plot.savePdf(name, page.width(), page.height());
    if (kind != QStringLiteral("svg"))
        return plot.savePng(name, page.width(), page.height(), 2);
    QSaveFile file(name);
    return file.open(QIODevice::WriteOnly)
        && writeSvg(file, page,
                    [&plot](QPaintDevice &device) { return paintPlotToDevice(device, plot); })
        && Core::commitSaveFile(file);
}
} // namespace

QByteArray curvesAsCsv(const QList<PlottedCurve> &curves, CurveUnit unit, const TimeSpan &span,
                       qint64 step)
{
    QList<PlottedCurve> shown;
    for (const PlottedCurve &plotted : curves) {
        if (plotted.shown)
            shown << plotted;
    }
    const bool coarse = step > 1;
    const QByteArray nothing = coarse ? ",,," : ",";
    std::map<qint64, QList<QByteArray>> rows;
    for (qsizetype i = 0; i < shown.size(); ++i) {
        for (const Core::HistoryPoint &point : shown[i].curve.points) {
            if (double(point.at) < span.from || double(point.at) > span.to)
                continue;
            QList<QByteArray> &row
                = rows.try_emplace(point.at, QList<QByteArray>(shown.size(), nothing))
                      .first->second;
            row[i] = ',' + number(point.mean);
            if (coarse)
                row[i] += ',' + number(point.minimum) + ',' + number(point.maximum);
        }
    }
    QByteArray text = heading(shown, unit, coarse);
    for (const auto &[at, fields] : rows)
        text += QDateTime::fromSecsSinceEpoch(at, Qt::UTC).toString(Qt::ISODate).toLatin1()
            + fields.join() + "\r\n";
    return text;
}

Core::Expected<void> exportCurves(CurvePlot &plot, const QString &heading, const QString &file)
{
    const QString kind = QFileInfo(file).suffix().toLower();
    if (kind == QStringLiteral("csv"))
        return Core::writeAtomically(
            file, curvesAsCsv(plot.curves(), unitOf(plot.group()), plot.span(), plot.step()));
    const ExportDecoration decoration(plot, heading);
    if (savePlotImage(plot, file, kind))
        return {};
    return Core::failure(Core::ErrorKind::Storage,
                         Core::Message::tr("%1 cannot be written", {file}),
                         kind == QStringLiteral("svg") ? svgUnavailableReason() : QString());
}

void promptAndExportCurves(CurvePlot &plot, const QStringList &of)
{
    QStringList kinds{Text::tr("PNG image (*.png)"), Text::tr("PDF document (*.pdf)"),
                      Text::tr("CSV table (*.csv)")};
    if (svgUnavailableReason().isEmpty())
        kinds.insert(1, Text::tr("SVG image (*.svg)"));
    // "pve-ha-r1-out-of-sync.png"
    QStringList name = of;
    name << Core::word(quantitiesOf(plot.group()).first());
    name.removeAll(QString());
    const QFileDialog *dialog = openSaveFileDialog(
        Text::tr("Export graph"), Core::safeFileName(name.join(u'-')) + QStringLiteral(".png"),
        kinds, &plot);
    QObject::connect(dialog, &QFileDialog::fileSelected, &plot, [&plot, of](const QString &file) {
        const auto written = exportCurves(
            plot, Words::joined(QStringList(of) << curveGroupName(plot.group())), file);
        if (!written)
            openMessageBox(QMessageBox::Warning, Text::tr("Export graph"),
                           Core::rendered(written.error().what), written.error().detail, &plot);
    });
}
} // namespace Gui
