// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QAction;
class QBoxLayout;
class QLabel;
class QListWidget;
class QPushButton;

namespace Gui
{
// Offers to open a training cluster, add a real one or set one up, and lists the known clusters.
class WelcomePage : public QWidget
{
    Q_OBJECT
public:
    explicit WelcomePage(QWidget *parent = nullptr);
    // Profile files; shown by their base name, opened by double click or Enter. Each has a menu.
    void setClusters(const QStringList &files);
    // Describes the replacement for each training cluster where it cannot run; empty if it can.
    void setTrainingFallback(const QString &article, const QString &office);

signals:
    void officeTrainingRequested();
    void trainingRequested();
    void addClusterRequested();
    void setupRequested();
    void clusterRequested(const QString &file);
    void changeRequested(const QString &file);
    void forgetRequested(const QString &file);

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();
    QPushButton *addStartOption(QBoxLayout *column, QLabel *&caption, const QString &icon);

    QPushButton *m_office;
    QLabel *m_officeText = nullptr;
    QPushButton *m_training;
    QLabel *m_trainingText = nullptr;
    QPushButton *m_add;
    QLabel *m_addText = nullptr;
    QPushButton *m_setUp;
    QLabel *m_setUpText = nullptr;
    QLabel *m_knownTitle;
    QListWidget *m_known;
    QList<QAction *> m_knownActions; // open, change, forget
    QString m_trainingFallback;
    QString m_officeFallback;
};
} // namespace Gui
