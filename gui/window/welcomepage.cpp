// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/welcomepage.h"

#include "gui/base/languagechange.h"
#include "gui/base/theme.h"
#include "gui/base/widgets.h"

#include <QAction>
#include <QFileInfo>
#include <QIcon>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>

namespace Gui
{
namespace
{
constexpr int welcomeWidth = 760;

QLabel *welcomeIcon(const Theme &theme, const QString &name, int size, QColor Tokens::*color)
{
    auto *label = new QLabel;
    const auto paint = [label, &theme, name, size, color] {
        const QIcon icon
            = tintedIcon(QStringLiteral(":/icons/%1.svg").arg(name), theme.colors().*color);
        label->setPixmap(icon.pixmap(QSize(size, size), label->devicePixelRatioF()));
    };
    paint();
    QObject::connect(&theme, &Theme::changed, label, paint);
    return label;
}

QLabel *welcomeTitle(const Theme &theme)
{
    QLabel *label = textLabel();
    label->setFont(theme.font(TextSize::Body, true));
    return label;
}

QLabel *welcomeCaption()
{
    QLabel *label = textLabel();
    label->setObjectName(QStringLiteral("muted"));
    return label;
}
} // namespace

// A large button with an icon, a title and a caption.
class StartCard : public QPushButton
{
public:
    StartCard(const Theme &theme, const QString &icon)
        : m_title(welcomeTitle(theme)), m_caption(welcomeCaption())
    {
        setLayout(hbox({{welcomeIcon(theme, icon, 24, &Tokens::link), 0, Qt::AlignTop},
                        {vbox({m_title, m_caption}, 3), 1}},
                       14, {18, 18, 18, 18}));
        setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
        m_caption->setAlignment(Qt::AlignLeft | Qt::AlignTop);
        setCursor(Qt::PointingHandCursor);
        for (QLabel *label : findChildren<QLabel *>())
            label->setAttribute(Qt::WA_TransparentForMouseEvents);
    }

    void setTexts(const QString &title, const QString &caption)
    {
        m_title->setText(title);
        m_caption->setText(caption);
        setAccessibleName(title);
        setAccessibleDescription(caption);
    }
    QSize sizeHint() const override { return layout()->sizeHint(); }
    QSize minimumSizeHint() const override { return layout()->minimumSize(); }

private:
    QLabel *m_title;
    QLabel *m_caption;
};

WelcomePage::WelcomePage(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_address(new QLineEdit),
      m_setUp(new StartCard(theme, QStringLiteral("settings"))),
      m_office(new StartCard(theme, QStringLiteral("training"))),
      m_training(new StartCard(theme, QStringLiteral("training"))),
      m_knownTitle(textLabel({}, "muted")), m_known(new QListWidget)
{
    QLabel *practise
        = withText(textLabel({}, "muted"), [] { return tr("Or practise on a simulated cluster"); });
    practise->setContentsMargins(0, 10, 0, 0);
    m_known->setFixedHeight(theme.scaled(36)); // several clusters have their own page
    auto *column = new QWidget;
    column->setMaximumWidth(theme.scaled(welcomeWidth));
    column->setLayout(
        vbox({space, makeHeading(), makeConnectCard(), m_setUp, practise,
              hbox({{m_office, 1}, {m_training, 1}}, 10), m_knownTitle, m_known, space},
             14));
    setLayout(hbox({space, {column, 1}, space}, 0, {12, 0, 12, 0}));
    setFocusProxy(m_address);
    connect(m_office, &QPushButton::clicked, this, &WelcomePage::officeTrainingRequested);
    connect(m_training, &QPushButton::clicked, this, &WelcomePage::trainingRequested);
    connect(m_setUp, &QPushButton::clicked, this, &WelcomePage::setupRequested);
    connectKnownClusters();
    setClusters({});
    whenLanguageChanges(this, [this] { retranslate(); });
}

QLayout *WelcomePage::makeHeading()
{
    QLabel *name = textLabel(QStringLiteral("Binôme"));
    QFont font = m_theme.font(TextSize::Title, true);
    font.setPixelSize(m_theme.scaled(28));
    name->setFont(font);
    QLabel *questions = withText(welcomeCaption(), [] {
        return tr("Is the service up? Is the data in sync? Would failover work?");
    });
    auto *logo = new QLabel;
    logo->setPixmap(
        QIcon(QStringLiteral(":/binome.svg")).pixmap(QSize(52, 52), devicePixelRatioF()));
    return hbox({logo, {vbox({name, questions}, 2), 1}}, 16, {0, 0, 0, 14});
}

QWidget *WelcomePage::makeConnectCard()
{
    QLabel *title = withText(welcomeTitle(m_theme), [] { return tr("Check an existing cluster"); });
    auto *button = withText(new QPushButton, [] { return tr("Connect"); });
    button->setProperty("role", QStringLiteral("primary"));
    m_address->setMinimumHeight(m_theme.scaled(30));
    QLabel *promise = withText(welcomeCaption(), [] {
        return tr("Proxmox VE 3 to 9, or Pacemaker. Binôme installs nothing, and changes nothing "
                  "until you confirm a plan.");
    });
    QLabel *lock = welcomeIcon(m_theme, QStringLiteral("lock"), 16, &Tokens::muted);
    auto *card = new QFrame;
    card->setObjectName(QStringLiteral("connectCard"));
    card->setLayout(vbox({title, hbox({{m_address, 1}, button}, 10),
                          hbox({{lock, 0, Qt::AlignTop}, {promise, 1}}, 4)},
                         10, {18, 18, 18, 18}));
    const auto request = [this] { emit connectRequested(m_address->text().trimmed()); };
    connect(button, &QPushButton::clicked, this, request);
    connect(m_address, &QLineEdit::returnPressed, this, request);
    return card;
}

void WelcomePage::connectKnownClusters()
{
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
    m_address->setPlaceholderText(tr("Address or SSH alias of one node"));
    m_address->setAccessibleName(m_address->placeholderText());
    m_setUp->setTexts(tr("Set up two new servers"),
                      tr("From bare machines to a measured failover."));
    m_office->setTexts(tr("Proxmox VE 9 with ZFS"),
                       m_officeFallback.isEmpty()
                           ? tr("Protect a guest, update, survive a failure.")
                           : m_officeFallback);
    m_training->setTexts(tr("Proxmox VE 3 with DRBD"),
                         m_trainingFallback.isEmpty() ? tr("Fence a node, repair a split brain.")
                                                      : m_trainingFallback);
    m_knownTitle->setText(tr("Known clusters"));
    m_known->setAccessibleName(m_knownTitle->text());
    const QStringList buttonTexts{tr("Open"), tr("Edit…"), tr("Remove…")};
    for (qsizetype i = 0; i < buttonTexts.size(); ++i)
        m_knownActions[i]->setText(buttonTexts[i]);
}
} // namespace Gui
