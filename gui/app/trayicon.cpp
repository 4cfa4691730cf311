// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/trayicon.h"

#include "gui/base/languagechange.h"

#include <QAction>
#include <QMenu>
#include <QPainter>
#include <QSystemTrayIcon>

namespace Gui
{
TrayIcon::TrayIcon(const Theme &theme, const OpenClusters &clusters, QObject *parent)
    : QObject(parent), m_theme(theme), m_clusters(clusters), m_menu(std::make_unique<QMenu>())
{
    QAction *open = m_menu->addAction(QString(), this, &TrayIcon::showWindowRequested);
    QAction *quit = m_menu->addAction(QString(), this, &TrayIcon::quitRequested);
    connect(&clusters, &OpenClusters::changed, this, &TrayIcon::refresh);
    connect(&clusters, &OpenClusters::listChanged, this, &TrayIcon::refresh);
    connect(&theme, &Theme::changed, this, &TrayIcon::refresh);
    whenLanguageChanges(m_menu.get(), [this, open, quit] {
        open->setText(tr("Open the window"));
        quit->setText(tr("Quit"));
        refresh();
    });
}

TrayIcon::~TrayIcon() = default;

bool TrayIcon::isTrayAvailable()
{
    return QSystemTrayIcon::isSystemTrayAvailable();
}

void TrayIcon::setTrayEnabled(bool wanted)
{
    if (wanted && isTrayAvailable() && !m_icon) {
        m_icon = new QSystemTrayIcon(this);
        m_icon->setContextMenu(m_menu.get());
        connect(m_icon, &QSystemTrayIcon::activated, this,
                [this](QSystemTrayIcon::ActivationReason reason) {
                    if (reason == QSystemTrayIcon::Trigger)
                        emit showWindowRequested();
                });
    }
    refresh();
    if (m_icon)
        m_icon->setVisible(wanted);
}

bool TrayIcon::shown() const
{
    return m_icon && m_icon->isVisible();
}

QStringList TrayIcon::liveClusters() const
{
    QStringList names = m_clusters.names();
    names.removeIf([this](const QString &name) { return m_clusters.find(name)->source->replay(); });
    return names;
}

Tone TrayIcon::tone() const
{
    Tone worst = Tone::Neutral;
    for (const QString &name : liveClusters())
        worst = worse(worst, m_clusters.tone(name));
    return worst;
}

QString TrayIcon::toolTipText() const
{
    QStringList lines;
    for (const QString &name : liveClusters()) {
        const QString worstVerdict = m_clusters.worstVerdictText(name);
        lines << tr("%1: %2").arg(name, toneDisplayName(m_clusters.tone(name)))
                + (worstVerdict.isEmpty() ? QString() : QStringLiteral(" — ") + worstVerdict);
    }
    return lines.isEmpty() ? tr("Binôme: no cluster is open") : lines.join(u'\n');
}

void TrayIcon::refresh()
{
    if (!m_icon)
        return;
    m_icon->setIcon(trayIconWithTone(m_theme.colors(), tone()));
    m_icon->setToolTip(toolTipText());
}

QIcon trayIconWithTone(const Tokens &colors, Tone tone)
{
    constexpr int side = 64;
    constexpr int sign = 40;
    QPixmap picture = QIcon(QStringLiteral(":/binome.svg")).pixmap(side, side);
    if (tone == Tone::Neutral)
        return picture;
    QPainter painter(&picture);
    painter.drawPixmap(side - sign, side - sign, tonePixmap(colors, tone, sign, 1));
    return picture;
}
} // namespace Gui
