// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setuppath.h"

#include "common/texttools.h"
#include "filetree.h"
#include "render/setupcommands.h"

#include <filesystem>

namespace Lab
{
bool linkSetupPath(const std::string &root, bool onNode, const std::string &commandProgram,
                   const std::set<std::string> &missing)
{
    std::set<std::string> names(textTools.begin(), textTools.end());
    for (const std::string &name : commandNames(onNode))
        names.insert(name);
    for (const auto &[name, run] : setupCommands(onNode))
        names.insert(name);
    names.insert("date");
    if (onNode)
        names.insert("fence_apc");
    names.erase("dd"); // the simulated dd can fall back to the real program
    const std::filesystem::path folder = root + "/usr/bin";
    bool good = makeFolders(folder, false);
    for (const std::string &name : names) {
        std::error_code error;
        if (missing.contains(name) || std::filesystem::exists(folder / name, error))
            continue;
        std::filesystem::create_symlink(commandProgram, folder / name, error);
        good = good && !error;
    }
    return good;
}

bool linkShellTools(const std::string &folder)
{
    std::vector<std::string> names
        = splitAt("basename clear cp date dirname echo env false find flock gzip id less ln nice "
                  "printf renice rmdir stat stty tac touch uniq xargs",
                  ' ');
    names.insert(names.end(), textTools.begin(), textTools.end());
    std::error_code error;
    for (const std::string &name : names) {
        std::string program = "/usr/bin/" + name;
        if (!std::filesystem::exists(program, error))
            program = "/bin/" + name;
        if (!std::filesystem::exists(folder + name, error))
            std::filesystem::create_symlink(program, folder + name, error);
        if (error)
            return false;
    }
    return true;
}

bool makeDataDisk(const std::string &root)
{
    const std::string path = root + "/dev/sdb";
    std::error_code error;
    if (!makeFolders(path, true) || !writeAtomically(path, {}))
        return false;
    std::filesystem::resize_file(path, dataDiskKiB << 10, error);
    return !error;
}
} // namespace Lab
