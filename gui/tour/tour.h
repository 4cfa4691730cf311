// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/settings.h"
#include "gui/configuration/confpage.h"
#include "gui/window/mainwindow.h"

#include <QPointer>

#include <functional>

namespace Gui
{
// Visits every screen in every language and theme, at two sizes and two scales, and saves a
// screenshot as SCREEN-LANGUAGE-THEME-WxH@SCALE.png. Works off screen. Never blocks: it takes one
// screenshot per event loop iteration.
class Tour : public QObject
{
    Q_OBJECT
public:
    Tour(QString folder, MainWindow &window, Core::Settings &settings, QObject *parent = nullptr);
    void start();
    // Saves only these pages, as PAGE.png, at 1280x800 in the current language and theme.
    void captureOnlyPages(const QStringList &pages);
    static QStringList pageNames(); // those that captureOnlyPages() accepts
    static QString report(int saved, const QString &folder);

signals:
    void languageRequested(Core::Language language);
    void themeRequested(Core::Theme theme);
    void ended(int saved, const QString &folder);

private:
    struct Step {
        std::function<QWidget *()> prepare; // returns the widget to capture, or null
        QString name; // without the scale; if empty, nothing is saved
        // Returns whether the content has loaded. If unset, the step does not wait.
        std::function<bool()> ready{};
    };
    void addPageStep(const QString &page);
    void addConfigurationStep(const QString &name, ConfPage page);
    void addWindowSteps();
    void addDrbdSteps();
    void addConfigurationSteps();
    void addDialogSteps();
    void addActionSteps();
    void addMachineToolSteps();
    // Adds a step for the language, theme and size that are currently being planned.
    void addWindow(const QString &name, const std::function<void()> &show,
                   const std::function<bool()> &ready = {});
    void addDialog(const char *name, const std::function<QWidget *()> &make,
                   const std::function<bool()> &ready = {});
    void next();
    void finish(const Step &step, QWidget *widget, int tries);
    void save(QWidget &widget, const QString &name, int scale);

    const QString m_folder;
    MainWindow &m_window;
    Core::Settings &m_settings;
    const QString m_cluster; // shown when the tour began
    QString m_fileSuffix; // suffix of the file names being planned
    QSize m_size;
    QList<Step> m_steps;
    QPointer<QWidget> m_dialog;
    bool m_plainNames = false; // one image per step, without size and scale in its name
    int m_saved = 0;
};
} // namespace Gui
