// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/descendants.h"
#include "common/wire.h"
#include "labhelp.h"
#include "scenarioverbs.h"
#include "startlock.h"
#include "supervisor.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <memory>
#include <poll.h>

using namespace Lab;

namespace
{

using Words = std::vector<std::string>;

constexpr int usageError = 64;

std::string defaultFolder()
{
    const char *runtime = std::getenv("XDG_RUNTIME_DIR");
    if (runtime && *runtime)
        return std::string(runtime) + "/binome-lab";
    return "/tmp/binome-lab-" + std::to_string(::geteuid());
}

struct LabCommandLine {
    Words words; // without the options
    std::string misspeltOption;
    std::string folder;
    int speed = 1;
    std::optional<int> bootSeconds;
    bool json = false;
    bool foreground = false;
    bool bare = false;
    bool redfish = false;
    bool office = false;
    bool virtually = false;
    int seed = 1;
    bool help = false;
    bool good = true;
};

bool number(const std::string &text, int low, int high, int &value)
{
    const auto result = std::from_chars(text.data(), text.data() + text.size(), value);
    return result.ec == std::errc() && result.ptr == text.data() + text.size() && value >= low
        && value <= high;
}

bool isValueOption(const std::string &word)
{
    return word == "--seed" || word == "--dir" || word == "--speed" || word == "--boot-time";
}

// Turns --name=value into two words.
Words splitOptionValues(const Words &arguments)
{
    Words words;
    for (const std::string &word : arguments) {
        const std::size_t equals = word.find('=');
        if (equals != std::string::npos && isValueOption(word.substr(0, equals))) {
            words.push_back(word.substr(0, equals));
            words.push_back(word.substr(equals + 1));
        } else {
            words.push_back(word);
        }
    }
    return words;
}

bool takesNoOperand(const std::string &verb)
{
    return verb == "up" || verb == "down" || verb == "status" || verb == "scenarios"
        || verb == "facts";
}

std::string optionHint(const std::string &word)
{
    return spellingHint(word.substr(0, word.find('=')), labOptionNames());
}

// Other words with a dash may be the operands of an event.
bool isMisspeltOption(const std::string &word)
{
    return word.starts_with('-') && word != "--with-bmc" && !optionHint(word).empty();
}

LabCommandLine parseLabArguments(const Words &given)
{
    const auto optionsEnd = std::find(given.begin(), given.end(), "--");
    const Words arguments = splitOptionValues(Words(given.begin(), optionsEnd));
    LabCommandLine line;
    line.folder = defaultFolder();
    for (std::size_t i = 0; i < arguments.size(); ++i) {
        const std::string &word = arguments[i];
        const std::string next = i + 1 < arguments.size() ? arguments[i + 1] : "";
        int value = 0;
        if (word == "--dir" && !next.empty())
            line.folder = arguments[++i];
        else if ((word == "--speed" && number(next, 1, 10, line.speed))
                 || (word == "--seed" && number(next, 0, INT_MAX, line.seed)))
            ++i;
        else if (word == "--boot-time" && number(next, 0, 3600, value)) {
            line.bootSeconds = value;
            ++i;
        } else if (word == "--json")
            line.json = true;
        else if (word == "--foreground")
            line.foreground = true;
        else if (word == "--bare")
            line.bare = true;
        else if (word == "--redfish")
            line.redfish = true;
        else if (word == "--office")
            line.office = true;
        else if (word == "--virtual")
            line.virtually = true;
        else if (word == "--help" || word == "-h")
            line.help = true;
        else if (isValueOption(word))
            line.good = false;
        else if (isMisspeltOption(word))
            line.misspeltOption = word;
        else
            line.words.push_back(word);
    }
    if (optionsEnd != given.end())
        line.words.insert(line.words.end(), optionsEnd + 1, given.end());
    line.folder = std::filesystem::absolute(line.folder).lexically_normal();
    return line;
}

int usage(std::FILE *to, int exit)
{
    std::fputs(labHelp().c_str(), to);
    return exit;
}

int fail(const std::string &why)
{
    std::fprintf(stderr, "binome-lab: %s\n", why.c_str());
    return 1;
}

// The command program is beside this one in a build tree, and in libexec when installed.
std::string nodeCommand()
{
    std::error_code error;
    const auto here = std::filesystem::read_symlink("/proc/self/exe", error).parent_path();
    const auto beside = here / "binome-lab-command";
    if (std::filesystem::exists(beside, error))
        return beside;
    return here.parent_path() / "libexec/binome/binome-lab-command";
}

// The supervisor holds the lock until it exits.
bool isLabRunning(const std::string &folder)
{
    const Fd file(::open((folder + "/running").c_str(), O_RDWR | O_CLOEXEC));
    return file && ::flock(file.get(), LOCK_EX | LOCK_NB) != 0;
}

// Cleans up after a supervisor that was killed.
void cleanUpStaleLab(const std::string &folder)
{
    killAll(processesWith("BINOME_LAB_CHILD", folder));
    std::ifstream file(folder + "/running");
    std::string network;
    if (std::getline(file, network) && network.rfind("127.", 0) == 0) {
        const std::string lock = "/tmp/binome-lab-" + network + ".lock";
        const Fd held(::open(lock.c_str(), O_RDWR | O_CLOEXEC));
        if (held && ::flock(held.get(), LOCK_EX | LOCK_NB) == 0)
            ::unlink(lock.c_str());
    }
    removeLabFolder(folder);
}

// Guards against removing a folder that does not belong to a lab.
bool isForeignFolder(const std::string &folder)
{
    std::error_code error;
    return std::filesystem::exists(folder, error) && !std::filesystem::is_empty(folder, error)
        && !std::filesystem::exists(folder + "/running", error);
}

void report(const LabCommandLine &line)
{
    const auto reply = ask(line.folder, line.json ? Words{"status", "--json"} : Words{"status"});
    if (reply)
        std::fputs(reply->out.c_str(), stdout);
    if (!line.json)
        std::printf("profile %s/profile.json\n", line.folder.c_str());
}

[[noreturn]] void becomeSupervisor(const LabCommandLine &line, int ready, StartLock &starting)
{
    ::prctl(PR_SET_CHILD_SUBREAPER, 1);
    ::prctl(PR_SET_NAME, "binome-lab");
    ::signal(SIGPIPE, SIG_IGN);
    auto supervisor = std::make_unique<Supervisor>(Options{line.folder, nodeCommand(), line.speed,
                                                           line.bootSeconds, line.bare,
                                                           line.redfish, line.office});
    const std::string message = supervisor->start().value_or(std::string());
    if (!message.empty())
        supervisor.reset(); // clean up before reporting the failure
    if (line.foreground) // otherwise the parent holds it
        starting.release();
    if (::write(ready, message.data(), message.size()) >= 0)
        ::close(ready);
    if (supervisor)
        supervisor->run();
    supervisor.reset();
    std::_Exit(message.empty() ? 0 : 1);
}

void detach(int ready)
{
    ::setsid();
    if (::chdir("/") != 0)
        return;
    const Fd null(::open("/dev/null", O_RDWR | O_CLOEXEC));
    for (int fd : {0, 1, 2})
        ::dup2(null.get(), fd);
    // Any other inherited descriptor would stay open for the lifetime of the lab.
    ::close_range(3, static_cast<unsigned>(ready) - 1, 0);
    ::close_range(static_cast<unsigned>(ready) + 1, ~0U, 0);
}

int up(const LabCommandLine &line)
{
    if (line.office && line.bare)
        return fail("--bare is only for Proxmox VE 3; leave out --bare or --office");
    StartLock starting(line.folder);
    if (isLabRunning(line.folder))
        return fail("a laboratory already runs in " + line.folder);
    if (isForeignFolder(line.folder))
        return fail(line.folder + " is not empty; move its files, or choose a folder with --dir");
    cleanUpStaleLab(line.folder);
    int ends[2];
    if (::pipe2(ends, O_CLOEXEC) != 0)
        return fail("cannot make a pipe");
    Fd reader(ends[0]);
    Fd writer(ends[1]);
    const pid_t child = line.foreground ? 0 : ::fork();
    if (child < 0)
        return fail("cannot start a process");
    if (child == 0) {
        reader.reset();
        if (!line.foreground)
            detach(writer.get());
        becomeSupervisor(line, writer.release(), starting);
    }
    writer.reset();
    std::string message;
    char bytes[512];
    for (ssize_t n = 0;
         (n = ::read(reader.get(), bytes, sizeof bytes)) > 0 || (n < 0 && errno == EINTR);)
        message.append(bytes, n > 0 ? static_cast<std::size_t>(n) : 0);
    if (!message.empty() || !isLabRunning(line.folder))
        return fail(message.empty() ? "the supervisor ended at once" : message);
    report(line);
    return 0;
}

int down(const LabCommandLine &line)
{
    if (!isLabRunning(line.folder)) {
        if (isForeignFolder(line.folder))
            return fail(line.folder + " is not a laboratory");
        cleanUpStaleLab(line.folder);
        return 0;
    }
    const Fd lock(::open((line.folder + "/running").c_str(), O_RDWR | O_CLOEXEC));
    if (!ask(line.folder, {"down"}))
        return fail("the supervisor does not answer");
    // The lock is released when the lab has shut down completely.
    if (lock && ::flock(lock.get(), LOCK_EX) != 0)
        return fail("the supervisor does not end");
    return 0;
}

int forward(const LabCommandLine &line, const Words &words)
{
    const auto reply = ask(line.folder, words);
    if (!reply)
        return fail("no laboratory runs in " + line.folder);
    std::fputs(reply->out.c_str(), stdout);
    if (!reply->err.empty())
        std::fprintf(stderr, "binome-lab: %s", reply->err.c_str());
    return reply->exit;
}

// Prints the profile as `up` does, so that a console can open a lab that is already running.
int status(const LabCommandLine &line)
{
    const int exit = forward(line, line.json ? Words{"status", "--json"} : Words{"status"});
    if (exit == 0 && !line.json)
        std::printf("profile %s/profile.json\n", line.folder.c_str());
    return exit;
}

int run(const LabCommandLine &line)
{
    if (line.words.size() != 2)
        return usage(stderr, usageError);
    return line.virtually ? runVirtually(line.words[1], static_cast<std::uint64_t>(line.seed))
                          : runLive(line.words[1], line.folder);
}

int event(const LabCommandLine &line)
{
    Words words{"event"};
    const bool spelledOut = line.words.front() == "do";
    words.insert(words.end(), line.words.begin() + (spelledOut ? 1 : 0), line.words.end());
    const Words known = spelledOut ? allEventNames() : labCommandNames();
    if (words.size() > 1 && std::find(known.begin(), known.end(), words[1]) == known.end())
        return fail((spelledOut ? "no such event: " : "unknown command ") + words[1]
                    + spellingHint(words[1], known));
    // Options may precede the machine name, but the simulation expects them last.
    for (std::size_t i = 1; i < words.size(); ++i) {
        if (words[i] == "--with-bmc") {
            words.erase(words.begin() + static_cast<std::ptrdiff_t>(i));
            words.emplace_back("--with-bmc");
            break;
        }
    }
    return forward(line, words);
}

} // namespace

int main(int argc, char **argv)
{
    const LabCommandLine line = parseLabArguments({argv + 1, argv + argc});
    const std::string verb = line.words.empty() ? "" : line.words.front();
    if (line.help || verb == "help")
        return usage(stdout, 0);
    if (!line.good)
        return usage(stderr, usageError);
    if (!line.misspeltOption.empty()) {
        fail("unknown option " + line.misspeltOption + optionHint(line.misspeltOption));
        return usageError;
    }
    // With a misspelt --dir, `down` would remove the default lab.
    if (takesNoOperand(verb) && line.words.size() > 1) {
        std::fprintf(stderr, "binome-lab: unknown argument %s; see binome-lab --help\n",
                     line.words[1].c_str());
        return usageError;
    }
    if (verb == "up")
        return up(line);
    if (verb == "down")
        return down(line);
    if (verb == "status")
        return status(line);
    if (verb == "scenarios")
        return listScenarios();
    if (verb == "run")
        return run(line);
    if (verb == "facts")
        return printFacts(line.folder);
    if (verb.empty())
        return usage(stderr, usageError);
    return event(line);
}
