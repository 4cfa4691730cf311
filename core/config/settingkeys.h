// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QJsonValue>
#include <QStringList>

#include <limits>
#include <tuple>

// The one table of preferences: a row here is a setting, with its type beside it.
namespace Core
{
enum class Language : quint8 { System, English, French };
enum class Theme : quint8 { System, Light, Dark };

enum class SettingKey : quint8 {
    Language,
    Theme,
    ReduceMotion, // no animation: also the system's wish when it tells one
    EvidenceFont, // family for the output of commands; empty: the system's fixed-width font
    EvidenceFontSize, // points
    LastCluster, // name of the profile opened last; empty: none
    OpenLastCluster, // at start
    TrayIcon, // the worst verdict in the system's tray
    MutedIncidents, // the kinds without a desktop notification, as codes separated by spaces
    LockPassphrase, // of the program's lock, as sealedPassphrase() keeps it; empty: none chosen
    Locked, // everybody is an observer until it is typed
    LookForUpdates, // for a newer version at start, once a day at most
    UpdateAddress, // that is asked for it; empty: none. Its default is the packager's choice
    UpdateAsked, // when it was asked last, ISO 8601; empty: never
    WindowGeometry, // of a profile's window; QWidget::saveGeometry()
    WindowState, // docks and toolbars of it; QMainWindow::saveState()
};

struct SettingRow {
    SettingKey key;
    const char *name; // in the file
    QJsonValue fallback;
    bool perProfile = false; // one value for each cluster profile
    QStringList words = {}; // of an enumeration, in its order
    int smallest = std::numeric_limits<int>::min(); // of a number
    int largest = std::numeric_limits<int>::max();
};
const SettingRow &settingRow(SettingKey key);
const QList<SettingRow> &settingRows();

// What each value is, in the order of the keys.
using SettingTypes = std::tuple<Language, Theme, bool, QString, int, QString, bool, bool, QString,
                                QString, bool, bool, QString, QString, QByteArray, QByteArray>;
template <SettingKey key> using SettingType = std::tuple_element_t<size_t(key), SettingTypes>;
} // namespace Core
