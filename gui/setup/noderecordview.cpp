// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/setup/noderecordview.h"

#include "core/base/whendone.h"
#include "core/setup/replace/noderecordfiles.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"

#include <QPlainTextEdit>
#include <QThreadPool>
#include <QToolButton>

namespace Gui
{
using namespace Qt::StringLiterals;

namespace
{
struct LastRecord {
    QDate day; // invalid if there is no record
    Core::Expected<Core::NodeConfiguration> content;
};

LastRecord readLastRecord(const QString &cluster, const Core::NodeName &node)
{
    const QList<Core::NodeRecord> records
        = Core::nodeRecordsIn(Core::nodeRecordsPath(cluster), node);
    if (records.isEmpty())
        return {};
    return {records.last().day, Core::readNodeRecord(records.last())};
}
} // namespace

NodeRecordView::NodeRecordView(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_link(linkButton()), m_text(makeOutputTextEdit(theme))
{
    m_link->setObjectName(u"showNodeRecord"_s);
    m_link->setCheckable(true);
    m_text->setObjectName(u"nodeRecord"_s);
    m_text->setMinimumHeight(200);
    setLayout(vbox({hbox({m_link, space}), {m_text, 1}}, 4));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    m_text->hide();
    hide();
    connect(m_link, &QToolButton::toggled, m_text, &QWidget::setVisible);
    whenLanguageChanges(this, [this] { refreshTitle(); });
}

void NodeRecordView::load(const QString &cluster, const Core::NodeName &node)
{
    if (cluster == m_cluster && node == m_node)
        return;
    m_cluster = cluster;
    m_node = node;
    hide();
    if (node.isEmpty())
        return;
    const QFuture<LastRecord> read = QtFuture::makeReadyFuture().then(
        QThreadPool::globalInstance(), [cluster, node] { return readLastRecord(cluster, node); });
    Core::whenDone(read, this, [this, cluster, node](const LastRecord &record) {
        if (cluster != m_cluster || node != m_node || !record.day.isValid())
            return;
        m_day = record.day.toString(Qt::ISODate);
        m_text->setPlainText(record.content
                                 ? QString::fromUtf8(Core::nodeConfigurationText(*record.content))
                                 : Core::rendered(record.content.error().what));
        refreshTitle();
        show();
    });
}

void NodeRecordView::refreshTitle()
{
    m_link->setText(tr("Configuration of %1 on %2").arg(m_node.text(), m_day));
    m_text->setAccessibleName(m_link->text());
}
} // namespace Gui
