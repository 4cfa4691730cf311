# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# A guest of one boot sector. Once a second it checks sector 1 against its memory, and writes the next count.
# Sector 1: "TICK", count, boots, surprises (a lost write, a second writer or an I/O error), clean shutdowns.
        .code16
        .set mine, 0x8000
        .set disk, 0x8200
        .globl _start
_start: xor %ax, %ax
        mov %ax, %ds
        mov %ax, %es
        mov %ax, %ss
        mov $0x7c00, %sp
        cld
        mov $0x602, %dx         # ACPI: enable the power button
        mov $0x100, %ax
        out %ax, %dx
        mov $0x42, %ah
        mov $mine, %bx
        call io
        movl $0x4b434954, mine
        incl mine+8
next:   incl mine+4
        call write
        mov $18, %cx
1:      sti
        hlt
        loop 1b
        mov $0x42, %ah
        mov $disk, %bx
        call io
        mov $mine, %si
        mov $disk, %di
        mov $12, %cx
        repe cmpsb
        je 2f
        incl mine+12
2:      mov $0x600, %dx
        in %dx, %ax
        test $0x100, %ax
        jz next
        incl mine+16
        call write
        mov $0x604, %dx         # ACPI: power off
        mov $0x2000, %ax
        out %ax, %dx
3:      hlt
        jmp 3b
write:  mov $0x4300, %ax
        mov $mine, %bx
io:     mov %bx, packet+4
        movw $1, packet+2
        mov $packet, %si
        mov $0x80, %dl
        int $0x13
        jnc 4f
        incl mine+12
4:      ret
packet: .word 16, 1, 0, 0
        .quad 1
        .org 510
        .word 0xaa55
