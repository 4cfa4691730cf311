// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QJsonValue>
#include <QStringList>

#include <limits>
#include <tuple>

// The table of all preferences, with one row and one type per setting.
namespace Core
{
enum class Language : quint8 { System, English, French };
enum class Theme : quint8 { System, Light, Dark };

enum class SettingKey : quint8 {
    Language,
    Theme,
    ReduceMotion, // no animation; the system's preference also applies, if it has one
    EvidenceFont, // font family for command output; defaults to the system's fixed-width font
    EvidenceFontSize, // points
    LastCluster, // name of the last opened profile, if any
    OpenLastCluster, // open the last cluster at startup
    TrayIcon, // the worst verdict in the system's tray
    MutedIncidents, // incident types without a desktop notification, as codes separated by spaces
    LockPassphrase, // hash of the program lock's passphrase; see hashedPassphrase()
    Locked, // read-only until the passphrase is entered
    LookForUpdates, // at startup, at most once a day
    UpdateAddress, // URL of the update check, if any; the packager sets the default
    UpdateAsked, // time of the last update check (ISO 8601), if any
    WindowGeometry, // of a profile's window; QWidget::saveGeometry()
    WindowState, // its docks and toolbars; QMainWindow::saveState()
};

struct SettingRow {
    SettingKey key;
    const char *name; // key in the settings file
    QJsonValue fallback;
    bool perProfile = false; // one value for each cluster profile
    QStringList words = {}; // the names of an enumeration's values, in order
    int smallest = std::numeric_limits<int>::min(); // for numbers
    int largest = std::numeric_limits<int>::max();
};
const SettingRow &settingRow(SettingKey key);
const QList<SettingRow> &settingRows();

// The type of each setting, in the order of the keys.
using SettingTypes = std::tuple<Language, Theme, bool, QString, int, QString, bool, bool, QString,
                                QString, bool, bool, QString, QString, QByteArray, QByteArray>;
template <SettingKey key> using SettingType = std::tuple_element_t<size_t(key), SettingTypes>;
} // namespace Core
