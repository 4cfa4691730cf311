// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"
#include "core/plan/verbs.h"

#include <QByteArrayList>

#include <array>
#include <optional>

// A command declares its arguments here once. The parser, the help, the shell completion and the
// synopsis of its man page are derived from that. Texts are marked for translation in Core.
namespace Ctl
{
class CommandLine;

enum class OptionKind : quint8 {
    Plain, // a flag, or one value
    Repeatable,
    BeforeOperand, // a flag; "--name=VALUE" passes VALUE as the last operand
};

struct Option {
    const char *name; // "--reason"
    const char *value; // "TEXT", or "en|fr" for a choice; empty for a flag
    const char *help;
    OptionKind kind = OptionKind::Plain;
    const char *choices = ""; // "a|b" for the completion, if too long to show as `value`
    bool acceptsEmptyFileName = false; // which then counts as an absent option

    bool takesValue() const { return *value != '\0' && kind != OptionKind::BeforeOperand; }
};

// One action of a command, or its listing. The shape is "CLUSTER action OBJECT".
struct Form {
    // Placeholders in capitals, literal words, "a|b", "[OPTIONAL]", "MANY..." and required options.
    const char *usage;
    const char *help; // null for a form that only Binôme itself calls
    std::optional<QList<Option>> only = {}; // the applicable options, if only some apply
    int (*run)(const CommandLine &line) = nullptr; // if null, the command's function is used
    // Other spellings, with the same placeholders and a command name: "fence CLUSTER NODE". They
    // include those of every release, so none may be removed.
    QByteArrayList aliases = {};
    std::optional<Core::VerbKind> verb = {};
};

struct Subcommand {
    const char *name;
    // Main thread; runs its own event loop if it waits. Also called if no form matches.
    int (*run)(const CommandLine &line) = nullptr;
    const char *summary;
    const char *manual; // its man page: "binomectl-status"
    QList<Form> forms;
    QList<Option> options = {};
    const char *notes = "";
    const char *example; // after "binomectl "
    bool acceptsDash = false; // as an operand, for standard input or output
    const char *choicePlaceholder = ""; // an operand that takes one of choices()
    QStringList (*choices)() = nullptr;
    // If null, wrongUsage() is used.
    int (*reportUsageError)(const Core::Message &error) = nullptr;
    QList<Option> aliasOptions = {}; // options that only select an alias
};

// The commands for one kind of work, in the help of the program.
struct CommandGroup {
    const char *title;
    QList<Subcommand> commands;
};

inline constexpr Option helpOption{"--help", "", QT_TRANSLATE_NOOP("Core", "Show this help.")};
inline constexpr Option languageOption{
    "--lang", "en|fr", QT_TRANSLATE_NOOP("Core", "Override the language of the locale.")};
inline constexpr Option bmcPasswordOption{
    "--bmc-password-file", "FILE",
    QT_TRANSLATE_NOOP("Core", "Read the BMC password, or one line per node.")};
inline constexpr Option jsonOption{"--json", "",
                                   QT_TRANSLATE_NOOP("Core", "Print one JSON document.")};
inline constexpr Option offlineOption{
    "--offline", "", QT_TRANSLATE_NOOP("Core", "Use only what is stored on this computer.")};
inline constexpr Option hostKeyOption{
    "--host-key", "FINGERPRINT",
    QT_TRANSLATE_NOOP("Core", "Accept an unknown host key (SHA256:...)."), OptionKind::Repeatable};
inline constexpr Option pduPasswordOption{
    "--pdu-password-file", "FILE",
    QT_TRANSLATE_NOOP("Core", "Read the PDU password, or one line per node.")};
inline constexpr Option validateOption{
    "--validate", "", QT_TRANSLATE_NOOP("Core", "Only check the file, and fail on a warning.")};
inline constexpr std::array globalOptions{bmcPasswordOption, languageOption, helpOption};
} // namespace Ctl
