// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/incidents/reportfile.h"

#include "core/base/wholefile.h"
#include "core/report/pdffont.h"
#include "core/report/reportexport.h"

#include <QBuffer>
#include <QFileInfo>
#include <QPdfWriter>
#include <QTextDocument>

namespace Gui
{
namespace
{
QByteArray pdfWithSystemFonts(const QString &html)
{
    QTextDocument document;
    // The page's sizes are meant for a screen, and QTextDocument does not support em.
    document.setHtml(QString(html).replace(
        QStringLiteral("</style>"),
        QStringLiteral("body { font-size: 9pt; margin: 0 } table { border-collapse: collapse } th, "
                       "td { padding: 3px } .bar td { padding: 0 }</style>")));
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter pdf(&buffer);
    pdf.setPageSize(QPageSize(QPageSize::A4));
    pdf.setResolution(96);
    pdf.setTitle(document.metaInformation(QTextDocument::DocumentTitle));
    document.print(&pdf);
    return buffer.data();
}
} // namespace

Core::Expected<void> writeReport(const QString &path, const QString &cluster,
                                 const Core::IncidentRecord &incident, const QDateTime &now)
{
    using Core::ReportFormat;
    const auto format = Core::reportFormatOf(QFileInfo(path).suffix());
    if (!format) {
        return Core::failure(Core::ErrorKind::Refused,
                             Core::Message::tr("The report was not exported. Use a file name that "
                                               "ends in .pdf, .html or .md."));
    }
    if (format == ReportFormat::Pdf) {
        const QString html = QString::fromUtf8(
            Core::exportIncidentReport(cluster, incident, now, ReportFormat::Html));
        if (Core::Report::hasUnsupportedCharacters(html))
            return Core::writeAtomically(path, pdfWithSystemFonts(html));
    }
    return Core::writeAtomically(path, Core::exportIncidentReport(cluster, incident, now, *format));
}
} // namespace Gui
