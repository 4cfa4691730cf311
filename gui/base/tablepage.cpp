// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/tablepage.h"

#include "gui/base/languagechange.h"
#include "gui/base/tablepanel.h"
#include "gui/base/widgets.h"

#include <QApplication>
#include <QClipboard>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QScrollBar>
#include <QShortcut>
#include <QToolButton>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int filterFieldWidth = 280;
constexpr int detailsHeight = 104; // at most, so that twelve rows remain on a laptop
} // namespace

TablePage::TablePage(const Theme &theme, RowModel &model, Selection &selection, QWidget *parent)
    : QWidget(parent), m_table(new TablePanel(theme, model, selection, this)),
      m_bar(new QWidget(this)), m_filter(new QLineEdit), m_count(textLabel({}, "muted")),
      m_copy(linkButton()), m_details(textLabel())
{
    m_filter->setMaximumWidth(filterFieldWidth);
    m_count->setObjectName(QStringLiteral("rowCount"));
    m_count->setWordWrap(false);
    m_copy->setObjectName(QStringLiteral("copyRows"));
    m_details->setObjectName(QStringLiteral("rowDetails"));
    m_details->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_details->setAlignment(Qt::AlignTop);
    m_details->setContentsMargins(8, 4, 8, 4);
    m_details->setMaximumHeight(detailsHeight);
    m_details->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_details->setWordWrap(true); // restores the size policy's height-for-width flag
    m_details->hide();
    m_bar->setLayout(hbox({{m_filter, 1}, m_count, space, m_copy}, 12, {8, 0, 0, 0}));
    setLayout(vbox({m_bar, {m_table, 1}, m_details}, 4));
    setTabOrder(m_filter, m_copy);
    setTabOrder(m_copy, m_table);
    setFocusProxy(m_table);
    connectParts();
    whenLanguageChanges(this, [this] { retranslate(); });
}

void TablePage::connectParts()
{
    connect(m_filter, &QLineEdit::textChanged, m_table, &TablePanel::setFilter);
    connect(m_copy, &QToolButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(m_table->asText()); });
    for (const QAbstractItemModel *model :
         std::initializer_list<const QAbstractItemModel *>{m_table->model(), &m_table->rows()}) {
        connect(model, &QAbstractItemModel::rowsInserted, this, &TablePage::updateBar);
        connect(model, &QAbstractItemModel::rowsRemoved, this, &TablePage::updateBar);
    }
    connect(m_filter, &QLineEdit::textChanged, this, &TablePage::updateBar);
    connect(m_filter, &QLineEdit::textChanged, this, &TablePage::updateDetails);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &TablePage::updateDetails);
    connect(m_table, &TablePanel::columnsFitted, this, &TablePage::updateBar);
    connect(m_table, &TablePanel::columnsFitted, this, &TablePage::updateDetails);

    auto *find = new QShortcut(QKeySequence::Find, this);
    connect(find, &QShortcut::activated, this, &TablePage::focusFilter);
    // If two tables are visible, the focused one gets the shortcut.
    connect(find, &QShortcut::activatedAmbiguously, this, [this] {
        for (QWidget *in = QApplication::focusWidget(); in; in = in->parentWidget()) {
            if (auto *page = qobject_cast<TablePage *>(in))
                return page->focusFilter();
        }
        focusFilter();
    });
}

void TablePage::addToBar(QWidget *widget)
{
    m_bar->layout()->addWidget(widget);
}

void TablePage::setCompact(int rows)
{
    m_compactRows = rows;
    updateBar();
}

void TablePage::focusFilter()
{
    m_filterRequested = true;
    updateBar();
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

void TablePage::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    const bool typing = m_filter->hasFocus();
    if (key == Qt::Key_Escape && (typing || !m_filter->text().isEmpty())) {
        m_table->setFocus();
        m_filterRequested = false;
        m_filter->clear();
        updateBar();
    } else if (typing && (key == Qt::Key_Down || key == Qt::Key_Return || key == Qt::Key_Enter)) {
        m_table->setFocus();
        m_table->setCurrentIndex(m_table->model()->index(0, 0));
    } else {
        QWidget::keyPressEvent(event);
    }
}

void TablePage::updateBar()
{
    const int all = m_table->rows().rowCount();
    const int shown = m_table->model()->rowCount();
    m_count->setText(shown == all ? tr("%n row(s)", nullptr, all)
                                  : tr("%1 of %n row(s)", nullptr, all).arg(shown));
    m_copy->setEnabled(shown > 0);
    if (m_compactRows == 0)
        return;
    m_bar->setVisible(all > m_compactRows || m_filterRequested || !m_filter->text().isEmpty());
    // The placeholder needs two rows.
    const int rows = std::clamp(all, shown == 0 ? 2 : 1, m_compactRows);
    const bool scrolls = m_table->horizontalHeader()->length() > m_table->viewport()->width();
    m_table->setFixedHeight(m_table->horizontalHeader()->sizeHint().height()
                            + rows * m_table->verticalHeader()->defaultSectionSize()
                            + (scrolls ? m_table->horizontalScrollBar()->sizeHint().height() : 0)
                            + 2 * m_table->frameWidth());
}

void TablePage::updateDetails()
{
    const QString details = m_compactRows > 0 ? QString() : m_table->hiddenDetails();
    m_details->setText(details);
    m_details->setVisible(!details.isEmpty());
}

void TablePage::retranslate()
{
    m_filter->setPlaceholderText(
        tr("Filter (%1)").arg(QKeySequence(QKeySequence::Find).toString(QKeySequence::NativeText)));
    m_filter->setAccessibleName(tr("Filter rows"));
    m_copy->setText(tr("Copy"));
    m_copy->setToolTip(tr("Copy the listed rows with their headings"));
    updateBar();
}
} // namespace Gui
