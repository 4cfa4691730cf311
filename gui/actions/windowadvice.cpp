// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/windowadvice.h"

#include "core/action/safety/safestate.h"
#include "core/action/safety/verbcommand.h"
#include "core/base/messagecatalog.h"
#include "gui/actions/verbnames.h"

#include <QCoreApplication>

namespace Gui
{
using namespace Qt::StringLiterals;

namespace
{
struct AdviceText {
    Q_DECLARE_TR_FUNCTIONS(Gui::AdviceText)
};

bool isSameSentence(const Core::Message &first, const Core::Message &second)
{
    return Core::codeOf(first) == Core::codeOf(second);
}

// In these functions, `words` is the command without "binomectl" and "CLUSTER".
QString setupAdvice(const QStringList &words, const Core::Message &state, const AdvicePlace &place)
{
    if (words.value(1) == u"check")
        return AdviceText::tr("click “Check again” on the Setup page");
    const bool isUndo = words.value(1) == u"undo";
    const bool resumes
        = isUndo || isSameSentence(state, Core::Message::tr("the stage “%1” is done"));
    if (!resumes && words.value(2) == u"cluster")
        return AdviceText::tr("apply the Cluster stage on the Setup page");
    if (place.hasPlanAgain)
        return AdviceText::tr("click “Plan again”");
    return isUndo ? AdviceText::tr("click “Undo…” on the Setup page")
                  : AdviceText::tr("click “Review and apply…” on the Setup page");
}

QString pageAdvice(const QStringList &words)
{
    const QString command = words.value(0);
    if (command == u"problems")
        return AdviceText::tr("follow the advice on the Problems page");
    if (command == u"conf" && words.value(1) == u"rollback")
        return AdviceText::tr("restore version %1 from the history on the Configuration page")
            .arg(words.value(2));
    if (command == u"split-brain" && words.value(1) == u"finish")
        return AdviceText::tr("click “Finish the repair of %1…” on the Replication page")
            .arg(words.value(2));
    if (command == u"split-brain" && words.value(1) == u"restore")
        return AdviceText::tr("restore the saved copy on the Replication page");
    return {};
}

QString menuAdvice(const Core::Verb &verb, const Core::ClusterSnapshot &snapshot)
{
    const QString entry = VerbNames::menuLabel(verb.kind, snapshot);
    if (entry.isEmpty())
        return {};
    QString subject = verb.node.text();
    if (const std::optional<Core::GuestView> guest = Core::guestWithId(verb.vmid, snapshot))
        subject = Core::shortGuestName(guest->id, guest->name);
    else if (Core::entryOf(verb.kind).place == Core::VerbPlace::DrbdSide)
        subject = verb.resource.text();
    if (subject.isEmpty())
        return AdviceText::tr("choose “%1” in the menu of each guest concerned").arg(entry);
    return AdviceText::tr("choose “%1” in the menu of %2").arg(entry, subject);
}

// Empty if the window has no button for the command.
QString buttonAdvice(const QString &command, const Core::Message &state, const AdvicePlace &place)
{
    QStringList words = command.split(u' ');
    if (words.takeFirst() != u"binomectl")
        return {};
    words.removeOne(u"CLUSTER"_s);
    if (words.value(0) == u"setup")
        return setupAdvice(words, state, place);
    if (const QString page = pageAdvice(words); !page.isEmpty() || !place.facts)
        return page;
    if (!place.safeState.verb || place.safeState.command != command)
        return {};
    if (place.offer && place.offer->verb == *place.safeState.verb)
        return AdviceText::tr("click “%1…”").arg(Core::rendered(place.offer->plan.title));
    return menuAdvice(*place.safeState.verb, *place.facts->snapshot());
}

Core::Message withButtonAdvice(Core::Message message, const AdvicePlace &place)
{
    static const Core::Message withCommand
        = Core::describeSafeState({.text = Core::message("state"), .command = u"command"_s});
    if (message.args.size() == 2 && isSameSentence(message, withCommand)) {
        const auto *state = std::get_if<Core::MessageList>(&message.args.at(0));
        const auto *command = std::get_if<QString>(&message.args.at(1));
        const QString advice
            = state && command ? buttonAdvice(*command, state->value(0), place) : QString();
        if (!advice.isEmpty())
            return Core::message(QT_TRANSLATE_NOOP("Core", "To reach the safe state (%1), %2."),
                                 {message.args.at(0), advice});
    }
    for (Core::Argument &argument : message.args) {
        if (auto *parts = std::get_if<Core::MessageList>(&argument)) {
            for (Core::Message &part : *parts)
                part = withButtonAdvice(part, place);
        }
    }
    return message;
}
} // namespace

QString windowAdvice(const Core::Message &message, const AdvicePlace &place)
{
    return Core::withClusterName(Core::rendered(withButtonAdvice(message, place)), place.cluster);
}
} // namespace Gui
