// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/conftext.h"
#include "core/clusterconf/form/formreview.h"
#include "core/clusterconf/lint.h"

#include <QObject>
#include <QThreadPool>

#include <memory>

namespace Gui
{
// A text to validate, and its context.
struct ConfCheckRequest {
    quint64 change = 0; // revision of the text, to match the result to it
    Core::ConfText file;
    Core::LintContext facts; // `facts.running` is set from the member below
    std::shared_ptr<const Core::Document> running;
    bool corosync = false; // whether the text is a corosync.conf
    QByteArray opened = {}; // the file that the text is a draft of
};

struct ConfVerdict {
    quint64 change = 0;
    Core::LintResult lint;
    std::shared_ptr<const Core::Document> document; // null if the text is not well-formed
    // The config_version; unset if it is not a number or the text is not well-formed.
    std::optional<quint32> version;
    // The edit that raises config_version above all known versions; none if the text is not
    // well-formed or no higher number exists.
    std::optional<Core::TextEdit> raise;
    Core::FormReview review;
};
ConfVerdict validateConfiguration(const ConfCheckRequest &question); // pure; any thread

// Validates texts on a worker thread, one at a time. Only the latest waiting text is kept. Main
// thread.
class ConfCheck : public QObject
{
    Q_OBJECT
public:
    explicit ConfCheck(QObject *parent = nullptr);
    void validateText(ConfCheckRequest question);
    bool busy() const { return m_busy; }

signals:
    void validationFinished(const Gui::ConfVerdict &verdict);

private:
    void start(const ConfCheckRequest &question);

    QThreadPool m_worker; // has one thread; the destructor waits for it
    std::optional<ConfCheckRequest> m_next;
    bool m_busy = false;
};
} // namespace Gui
