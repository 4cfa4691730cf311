// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/welcomepage.h"

#include "gui/base/languagechange.h"
#include "gui/base/statusstyle.h"

#include <QAction>
#include <QEvent>
#include <QFileInfo>
#include <QFontInfo>
#include <QHBoxLayout>
#include <QIcon>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>

namespace Gui
{
namespace
{
constexpr int startButtonWidth = 280;
constexpr int startCaptionWidth = 420;

QLabel *heading(double scale)
{
    auto *label = new QLabel;
    QFont font = label->font();
    font.setPixelSize(qRound(QFontInfo(font).pixelSize() * scale));
    font.setBold(true);
    label->setFont(font);
    return label;
}
} // namespace

WelcomePage::WelcomePage(QWidget *parent) : QWidget(parent)
{
    auto *outer = new QHBoxLayout(this);
    auto *column = new QVBoxLayout;
    column->setSpacing(16);
    outer->addStretch();
    outer->addLayout(column);
    outer->addStretch();
    auto *subtitle = withText(new QLabel, [] {
        return tr("Is the service up? Is the data in sync? Would failover work?");
    });
    subtitle->setObjectName(QStringLiteral("muted"));
    column->addStretch(1);
    column->addWidget(withText(heading(2.0), [] { return tr("Welcome to Binôme"); }));
    column->addWidget(subtitle);
    column->addSpacing(16);
    m_office = addStartOption(column, m_officeText, QStringLiteral(":/icons/training.svg"));
    m_training = addStartOption(column, m_trainingText, QStringLiteral(":/icons/training.svg"));
    m_add = addStartOption(column, m_addText, QStringLiteral(":/icons/add.svg"));
    m_setUp = addStartOption(column, m_setUpText, QStringLiteral(":/icons/settings.svg"));
    m_knownTitle = heading(1.0);
    m_known = new QListWidget;
    m_known->setMaximumHeight(168);
    column->addSpacing(8);
    column->addWidget(m_knownTitle);
    column->addWidget(m_known);
    column->addStretch(2);
    connect(m_office, &QPushButton::clicked, this, &WelcomePage::officeTrainingRequested);
    connect(m_training, &QPushButton::clicked, this, &WelcomePage::trainingRequested);
    connect(m_add, &QPushButton::clicked, this, &WelcomePage::addClusterRequested);
    connect(m_setUp, &QPushButton::clicked, this, &WelcomePage::setupRequested);
    connect(m_known, &QListWidget::itemActivated, this, [this](const QListWidgetItem *item) {
        emit clusterRequested(item->data(Qt::UserRole).toString());
    });
    m_known->setContextMenuPolicy(Qt::ActionsContextMenu);
    for (const auto requestSignal : {&WelcomePage::clusterRequested, &WelcomePage::changeRequested,
                                     &WelcomePage::forgetRequested}) {
        auto *action = new QAction(m_known);
        connect(action, &QAction::triggered, this, [this, requestSignal] {
            if (const QListWidgetItem *item = m_known->currentItem())
                emit(this->*requestSignal)(item->data(Qt::UserRole).toString());
        });
        m_known->addAction(action);
        m_knownActions << action;
    }
    setClusters({});
    whenLanguageChanges(this, [this] { retranslate(); });
}

QPushButton *WelcomePage::addStartOption(QBoxLayout *column, QLabel *&caption, const QString &icon)
{
    auto *row = new QHBoxLayout;
    row->setSpacing(24);
    auto *button = new QPushButton;
    button->setProperty("mask", icon);
    button->setIcon(tintedIcon(icon, palette().color(QPalette::ButtonText)));
    button->setMinimumHeight(48);
    button->setFixedWidth(startButtonWidth);
    caption = new QLabel;
    caption->setWordWrap(true);
    caption->setObjectName(QStringLiteral("muted"));
    caption->setFixedWidth(startCaptionWidth);
    row->addWidget(button);
    row->addWidget(caption);
    column->addLayout(row);
    return button;
}

void WelcomePage::setClusters(const QStringList &files)
{
    m_known->clear();
    for (const QString &file : files) {
        auto *item = new QListWidgetItem(QFileInfo(file).completeBaseName(), m_known);
        item->setData(Qt::UserRole, file);
    }
    m_known->setVisible(!files.isEmpty());
    m_knownTitle->setVisible(!files.isEmpty());
}

void WelcomePage::setTrainingFallback(const QString &article, const QString &office)
{
    m_trainingFallback = article;
    m_officeFallback = office;
    retranslate();
}

void WelcomePage::retranslate()
{
    m_office->setText(tr("Train on Proxmox VE 9"));
    m_officeText->setText(m_officeFallback.isEmpty() ? tr(
                              "A cluster with ZFS replication, simulated on this computer. Protect "
                              "a guest, update both nodes and survive a node failure, at no risk.")
                                                     : m_officeFallback);
    m_training->setText(tr("Train on Proxmox VE 3"));
    m_trainingText->setText(m_trainingFallback.isEmpty()
                                ? tr("A simulated cluster with DRBD and fencing. Cut a link, power "
                                     "off a node and repair a split brain.")
                                : m_trainingFallback);
    m_add->setText(tr("Add an existing cluster…"));
    m_addText->setText(tr("Enter the address of one node. Binôme discovers the rest of the cluster "
                          "and shows the result before connecting to the other machines."));
    m_setUp->setText(tr("Set up two new servers…"));
    m_setUpText->setText(
        tr("Build a cluster on Debian or Proxmox VE, stage by stage, up to a measured failover."));
    m_knownTitle->setText(tr("Known clusters"));
    m_known->setAccessibleName(m_knownTitle->text());
    const QStringList buttonTexts{tr("Open"), tr("Edit…"), tr("Remove…")};
    for (qsizetype i = 0; i < buttonTexts.size(); ++i)
        m_knownActions[i]->setText(buttonTexts[i]);
}

void WelcomePage::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::PaletteChange) {
        for (QPushButton *button : {m_office, m_training, m_add, m_setUp}) {
            const QColor color = palette().color(QPalette::ButtonText);
            button->setIcon(tintedIcon(button->property("mask").toString(), color));
        }
    }
    QWidget::changeEvent(event);
}
} // namespace Gui
