import { describe, expect, it } from 'vitest';
import { formatCsv } from '../../../../../src/app/features/teacher-tools/marking/csv.js';

const formatOneCell = (text: string) => formatCsv([[text]]).slice(1, -2);

describe('CSV export', () => {
  it.each([
    '=HYPERLINK("http://127.0.0.1/","Ann")',
    '+49 151',
    '-Ann',
    '@SUM(A1)',
    ' =1+1',
    '\t=1+1',
    '＝1＋1',
    '3/4',
    '2026-05-03',
    '10:30',
    '007',
    '1e5',
    '5 %',
    '$5',
    '1.5e-3',
    '１２',
    '12345678901234567890',
  ])('prefixes %j with an apostrophe, so that spreadsheets keep it as text', (name) => {
    expect(formatOneCell(name)).toBe(`"'${name.replaceAll('"', '""')}"`);
  });

  it.each([
    'Ann Lee',
    'Zoë “Z” d’Arc',
    "O'Neill",
    '王小明',
    'Ann-Marie, B.',
    'Jean Luc 2',
    'S3',
    'Student 1',
    'Group 3',
    'zm4821',
    'Team 1A',
    '1A',
    'E5',
    'Mark 1',
    'Maya 3',
    'Jan Novak 12',
    'Li Wei 20231234',
    '3 servers',
    'x = 1',
    '第3组',
    '李伟 2023',
    'May',
    'Ann;=1+1',
    '',
  ])('does not prefix %j', (name) => {
    expect(formatOneCell(name)).toBe(`"${name}"`);
  });

  it('writes a date as local time in ISO order', () => {
    expect(formatCsv([[new Date(2026, 4, 3, 9, 5)]])).toBe('\uFEFF"2026-05-03 09:05"\r\n');
  });

  it('escapes quotes, leaves numbers unquoted, and writes null as an empty cell', () => {
    expect(formatCsv([['Ann "A"\nLee', 3, 4, null]])).toBe('\uFEFF"Ann ""A""\nLee",3,4,\r\n');
  });
});
