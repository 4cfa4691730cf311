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
constexpr int doorWidth = 340;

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
    auto *doors = new QHBoxLayout;
    doors->setSpacing(24);
    m_training = addStartOption(doors, m_trainingText, QStringLiteral(":/icons/training.svg"));
    m_add = addStartOption(doors, m_addText, QStringLiteral(":/icons/add.svg"));
    column->addLayout(doors);
    m_knownTitle = heading(1.0);
    m_known = new QListWidget;
    m_known->setMaximumHeight(168);
    column->addSpacing(8);
    column->addWidget(m_knownTitle);
    column->addWidget(m_known);
    column->addStretch(2);
    connect(m_training, &QPushButton::clicked, this, &WelcomePage::trainingRequested);
    connect(m_add, &QPushButton::clicked, this, &WelcomePage::addClusterRequested);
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

QPushButton *WelcomePage::addStartOption(QBoxLayout *row, QLabel *&caption, const QString &icon)
{
    auto *door = new QVBoxLayout;
    door->setSpacing(8);
    auto *button = new QPushButton;
    button->setProperty("mask", icon);
    button->setIcon(tintedIcon(icon, palette().color(QPalette::ButtonText)));
    button->setMinimumHeight(48);
    button->setFixedWidth(doorWidth);
    caption = new QLabel;
    caption->setWordWrap(true);
    caption->setObjectName(QStringLiteral("muted"));
    caption->setFixedWidth(doorWidth);
    caption->setAlignment(Qt::AlignTop);
    door->addWidget(button);
    door->addWidget(caption);
    door->addStretch();
    row->addLayout(door);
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

void WelcomePage::setTrainingFallback(const QString &instead)
{
    m_trainingFallback = instead;
    retranslate();
}

void WelcomePage::retranslate()
{
    m_training->setText(tr("Open the training cluster"));
    m_trainingText->setText(
        m_trainingFallback.isEmpty()
            ? tr("Two simulated nodes and a quorum server on this computer. Cut a link or power "
                 "off a node to see how the cluster reacts, at no risk.")
            : m_trainingFallback);
    m_add->setText(tr("Add cluster…"));
    m_addText->setText(tr("Enter the address of one node. Binôme discovers the rest of the cluster "
                          "and shows the result before connecting to the other machines."));
    m_knownTitle->setText(tr("Known clusters"));
    m_known->setAccessibleName(m_knownTitle->text());
    const QStringList buttonTexts{tr("Open"), tr("Edit…"), tr("Remove…")};
    for (qsizetype i = 0; i < buttonTexts.size(); ++i)
        m_knownActions[i]->setText(buttonTexts[i]);
}

void WelcomePage::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::PaletteChange) {
        for (QPushButton *door : {m_training, m_add}) {
            const QColor color = palette().color(QPalette::ButtonText);
            door->setIcon(tintedIcon(door->property("mask").toString(), color));
        }
    }
    QWidget::changeEvent(event);
}
} // namespace Gui
