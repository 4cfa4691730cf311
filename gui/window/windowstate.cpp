// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/windowstate.h"

#include "gui/window/docklayout.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace Gui
{
namespace
{
const QString dockLayoutKey = QStringLiteral("panels"); // read, never written
const QString panelKey = QStringLiteral("panel");
const QString kindKey = QStringLiteral("selectedKind");
const QString idKey = QStringLiteral("selectedId");
const QString movedKey = QStringLiteral("moved");
const QString detachedKey = QStringLiteral("detached");
const QString besideKey = QStringLiteral("overviewBeside");
const QString wasOpenKey = QStringLiteral("wasOpen");

QJsonObject detachedToJson(const QMap<QString, QRect> &detached)
{
    QJsonObject object;
    for (auto it = detached.cbegin(); it != detached.cend(); ++it)
        object.insert(it.key(), QJsonArray{it->x(), it->y(), it->width(), it->height()});
    return object;
}

QMap<QString, QRect> detachedFromJson(const QJsonObject &state)
{
    QMap<QString, QRect> detached
        = floatingPanels(QByteArray::fromBase64(state.value(dockLayoutKey).toString().toLatin1()));
    const QJsonObject object = state.value(detachedKey).toObject();
    for (auto it = object.constBegin(); it != object.constEnd(); ++it) {
        const QJsonArray rect = it->toArray();
        detached.insert(
            it.key(),
            {rect.at(0).toInt(), rect.at(1).toInt(), rect.at(2).toInt(), rect.at(3).toInt()});
    }
    return detached;
}
} // namespace

QByteArray serializeWindowState(const WindowState &state)
{
    QJsonObject moved;
    for (auto it = state.moved.cbegin(); it != state.moved.cend(); ++it) {
        moved.insert(it.key().text(),
                     QJsonObject{{QStringLiteral("x"), it->x()}, {QStringLiteral("y"), it->y()}});
    }
    const QJsonObject object{{panelKey, state.panel},
                             {kindKey, int(state.selected.kind)},
                             {idKey, state.selected.id},
                             {movedKey, moved},
                             {detachedKey, detachedToJson(state.detached)},
                             {besideKey, state.overviewBeside},
                             {wasOpenKey, state.wasOpen}};
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

WindowState parseWindowState(const QByteArray &text)
{
    const QJsonObject object = QJsonDocument::fromJson(text).object();
    WindowState state;
    state.panel = object.value(panelKey).toString();
    if (state.panel == u"power") // a tab of the nodes in release 1.1
        state.panel = QStringLiteral("nodes");
    const int kind = object.value(kindKey).toInt();
    if (kind > int(SubjectKind::Nothing) && kind <= int(SubjectKind::Verdict))
        state.selected = {SubjectKind(kind), object.value(idKey).toString()};
    state.detached = detachedFromJson(object);
    state.overviewBeside = object.value(besideKey).toBool();
    state.wasOpen = object.value(wasOpenKey).toBool();
    const QJsonObject moved = object.value(movedKey).toObject();
    for (auto it = moved.constBegin(); it != moved.constEnd(); ++it) {
        const QJsonObject by = it->toObject();
        state.moved.insert(Core::NodeName(it.key()),
                           QPointF(by.value(QStringLiteral("x")).toDouble(),
                                   by.value(QStringLiteral("y")).toDouble()));
    }
    return state;
}
} // namespace Gui
