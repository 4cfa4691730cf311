; SPDX-FileCopyrightText: 2026 The Binôme authors
; SPDX-License-Identifier: GPL-3.0-or-later
;
; Adds $INSTDIR to the PATH of the user or of the machine, and removes it. NSIS strings hold only 1024
; characters, so the PATH stays in a buffer of its own. On any error, it is left unchanged.

!include "LogicLib.nsh"
!include "WinMessages.nsh"

!define PATH_BYTES 65534 ; the longest environment variable
!define PATH_BUFFER_BYTES 70000 ; plus the separators and $INSTDIR

Var PathKey
Var PathType
Var PathBuffer ; ";" + PATH + ";", so that every entry is between two separators
Var PathEntry ; the address of ";$INSTDIR;" in the buffer, or 0

; Sets the error flag if the PATH cannot be read.
!macro ReadPath
    ClearErrors
    ${If} $MultiUser.InstallMode == "AllUsers"
        StrCpy $0 0x80000002
        StrCpy $1 "SYSTEM\CurrentControlSet\Control\Session Manager\Environment"
    ${Else}
        StrCpy $0 0x80000001
        StrCpy $1 "Environment"
    ${EndIf}
    System::Call 'advapi32::RegCreateKeyExW(p r0, w r1, i 0, p 0, i 0, i 3, p 0, *p .r2, p 0) i .r3'
    StrCpy $PathKey $2
    System::Alloc ${PATH_BUFFER_BYTES}
    Pop $PathBuffer
    System::Call 'kernel32::lstrcpyW(p $PathBuffer, w ";")'
    IntPtrOp $0 $PathBuffer + 2
    ${If} $3 = 0
        System::Call 'advapi32::RegQueryValueExW(p $PathKey, w "Path", p 0, *i .r1, p r0, *i ${PATH_BYTES}) i .r3'
        StrCpy $PathType $1
        ${If} $3 = 2 ; ERROR_FILE_NOT_FOUND
            StrCpy $PathType 2 ; REG_EXPAND_SZ
            StrCpy $3 0
        ${EndIf}
    ${EndIf}
    System::Call 'kernel32::lstrlenW(p r0) i .r1'
    ${If} $1 > 0
        System::Call 'kernel32::lstrcatW(p $PathBuffer, w ";")'
    ${EndIf}
    StrCpy $4 ";$INSTDIR;"
    System::Call 'shlwapi::StrStrIW(p $PathBuffer, w r4) p .r1'
    StrCpy $PathEntry $1
    ${If} $3 <> 0
        SetErrors
    ${EndIf}
!macroend

; Writes the buffer without its outer separators.
!macro WritePath
    System::Call 'kernel32::lstrlenW(p $PathBuffer) i .r1'
    ${If} $1 <= 1
        System::Call 'advapi32::RegDeleteValueW(p $PathKey, w "Path")'
    ${Else}
        IntOp $1 $1 - 1
        IntOp $1 $1 * 2
        IntPtrOp $0 $PathBuffer + $1
        System::Call '*$0(&i2 0)'
        IntPtrOp $0 $PathBuffer + 2
        System::Call 'advapi32::RegSetValueExW(p $PathKey, w "Path", i 0, i $PathType, p r0, i r1)'
    ${EndIf}
    SendMessage ${HWND_BROADCAST} ${WM_SETTINGCHANGE} 0 "STR:Environment" /TIMEOUT=2000
!macroend

!macro ClosePath
    System::Free $PathBuffer
    System::Call 'advapi32::RegCloseKey(p $PathKey)'
    ClearErrors
!macroend

Function AddToPath
    !insertmacro ReadPath
    ${IfNot} ${Errors}
    ${AndIf} $PathEntry P= 0
        StrCpy $4 "$INSTDIR;"
        System::Call 'kernel32::lstrcatW(p $PathBuffer, w r4)'
        !insertmacro WritePath
    ${EndIf}
    !insertmacro ClosePath
FunctionEnd

Function un.RemoveFromPath
    !insertmacro ReadPath
    ${IfNot} ${Errors}
    ${AndIf} $PathEntry P<> 0
        StrLen $1 ";$INSTDIR"
        IntOp $1 $1 * 2
        IntPtrOp $0 $PathEntry + $1
        System::Call 'kernel32::lstrlenW(p r0) i .r1'
        IntOp $1 $1 + 1
        IntOp $1 $1 * 2
        System::Call 'kernel32::RtlMoveMemory(p $PathEntry, p r0, p r1)'
        !insertmacro WritePath
    ${EndIf}
    !insertmacro ClosePath
FunctionEnd
