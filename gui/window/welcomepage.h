// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QAction;
class QLabel;
class QLineEdit;
class QListWidget;

namespace Gui
{
class StartCard;
class Theme;

// Asks for the address of a node. It also offers to set up a cluster or to open a training cluster,
// and lists the known clusters.
class WelcomePage : public QWidget
{
    Q_OBJECT
public:
    explicit WelcomePage(const Theme &theme, QWidget *parent = nullptr);
    // Profile files; shown by their base name, opened by double click or Enter. Each has a menu.
    void setClusters(const QStringList &files);
    // Describes the replacement for each training cluster where it cannot run; empty if it can.
    void setTrainingFallback(const QString &article, const QString &office);

signals:
    void officeTrainingRequested();
    void trainingRequested();
    void connectRequested(const QString &address); // as typed; may be empty
    void setupRequested();
    void clusterRequested(const QString &file);
    void changeRequested(const QString &file);
    void forgetRequested(const QString &file);

private:
    QLayout *makeHeading();
    QWidget *makeConnectCard();
    void connectKnownClusters();
    void retranslate();

    const Theme &m_theme;
    QLineEdit *m_address;
    StartCard *m_setUp;
    StartCard *m_office;
    StartCard *m_training;
    QLabel *m_knownTitle;
    QListWidget *m_known;
    QList<QAction *> m_knownActions; // open, change, forget
    QString m_trainingFallback;
    QString m_officeFallback;
};
} // namespace Gui
