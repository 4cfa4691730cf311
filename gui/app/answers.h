// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/settings/prompts.h"

#include <functional>

namespace Gui
{
using SecretListener = std::function<void(const Core::SecretQuestion &, const QString &secret)>;
using PromptPresenter = std::function<void(QDialog *prompt)>; // opens it, now or later

// Shows dialogs in which the user answers the prompts of a Session or ClusterFinder.
template <typename Requester>
void connectLoginPrompts(Requester &asker, QWidget &window, const PromptPresenter &present,
                         const SecretListener &onSecret = {})
{
    QObject::connect(&asker, &Requester::hostKeyAsked, &window,
                     [&, present](const Core::HostKeyQuestion &question) {
                         auto *prompt = new HostKeyPrompt(question, &window);
                         prompt->setAttribute(Qt::WA_DeleteOnClose);
                         QObject::connect(prompt, &HostKeyPrompt::answered, &asker,
                                          &Requester::answerHostKey);
                         present(prompt);
                     });
    QObject::connect(
        &asker, &Requester::secretAsked, &window,
        [&, onSecret, present](const Core::SecretQuestion &question) {
            auto *prompt = new SecretPrompt(question, &window);
            prompt->setAttribute(Qt::WA_DeleteOnClose);
            QObject::connect(prompt, &SecretPrompt::answered, &asker, &Requester::answerSecret);
            QObject::connect(prompt, &SecretPrompt::answered, &asker,
                             [onSecret, question](quint64, const std::optional<QString> &secret) {
                                 if (onSecret && secret)
                                     onSecret(question, *secret);
                             });
            present(prompt);
        });
}
} // namespace Gui
