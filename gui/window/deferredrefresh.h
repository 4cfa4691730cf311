// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <functional>

namespace Gui
{
// Refreshes and lays out widgets in the next turn of the event loop, once for any number of
// requests. Painting waits for the turn after that, so the delay is never visible.
class DeferredRefresh : public QObject
{
public:
    explicit DeferredRefresh(std::function<void()> refresh);
    void request();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void runIfRequested();
    void resumePainting();

    std::function<void()> m_refresh;
    bool m_isRequested = false;
};
} // namespace Gui
