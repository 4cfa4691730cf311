// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/reportexport.h"

#include "core/report/htmlwriter.h"
#include "core/report/markdownwriter.h"
#include "core/report/pdfwriter.h"
#include "core/report/reportcontent.h"

namespace Core
{
std::optional<ReportFormat> reportFormatOf(const QString &name)
{
    const QString word = name.toLower();
    if (word == u"md" || word == u"markdown")
        return ReportFormat::Markdown;
    if (word == u"html" || word == u"htm")
        return ReportFormat::Html;
    if (word == u"pdf")
        return ReportFormat::Pdf;
    return std::nullopt;
}

QByteArray exportIncidentReport(const QString &cluster, const IncidentRecord &incident,
                                const QDateTime &now, ReportFormat format)
{
    const Report::Document document = Report::documentOf(cluster, incident, now);
    switch (format) {
    case ReportFormat::Markdown:
        return Report::toMarkdown(document);
    case ReportFormat::Html:
        return Report::toHtml(document);
    case ReportFormat::Pdf:
        break;
    }
    return Report::toPdf(document);
}
} // namespace Core
