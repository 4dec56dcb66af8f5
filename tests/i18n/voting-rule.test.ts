// @module-tag slow
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

/* A voter compares last terms, then lengths. Figure 8 shows that it can vote for a candidate that lacks its entries. */

const FOLDERS = ['src/i18n/en', 'src/i18n/zh', 'src/teaching/scenarios'];

const isText = (file: string) => /\.(?:ts|json)$/.test(file) && !file.startsWith('recordings');

const lines = FOLDERS.flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(isText)
    .flatMap((file) =>
      readFileSync(join(folder, file), 'utf8')
        .split('\n')
        .map((text, i) => `${join(folder, file)}:${i + 1} ${text.trim()}`),
    ),
);

const REFUSES = String.raw`(?:(?:won’t|don’t|not|never|neither) (?:have )?vote[sd]?|votes? no|refuse[sd]?|den(?:y|ies))\b`;

/** Each pattern, with sentences that it must find. */
const FALSE_RULES: readonly (readonly [RegExp, ...string[]])[] = [
  [
    new RegExp(String.raw`${REFUSES}[^."']* (?:candidate|server)s? (?:that lack|without)`, 'i'),
    'That server won’t vote for a candidate that lacks the entry.',
    'A majority would refuse any candidate without it.',
  ],
  [
    new RegExp(
      String.raw`${REFUSES}[^."']*vote[^."']*because[^."']*\black|votes? no, because[^."']*\black`,
      'i',
    ),
    'They deny S2 their votes, because its log lacks y = 2.',
    'S3 votes no, because it has an entry that S2 lacks.',
  ],
  [
    new RegExp(
      String.raw`(?:\blacks?\b|\b(?:has|have) [a-z] = \d)[^."']*(?:, so|\. So|\. They) [^."']*(?:(?:won’t|don’t) vote|votes? no)`,
    ),
    'S2 lacks x = 2, so S3 won’t vote for it.',
    'S1 and S2 have x = 2, which S5 lacks. They vote no.',
    'S2 and S3 have x = 4 now, so they vote no.',
  ],
  [/Yes, S\d has every entry/, 'Yes, S3 has every entry S2 has'],
  [
    /(?:不会?投票?给|拒绝)(?:缺少|没有)[^。，"']*的(?:候选人|服务器)/,
    '它不会投票给缺少该条目的候选人。',
    '有服务器会拒绝缺少它的候选人。',
  ],
  [
    /(?:(?:缺少|没有) [a-z] = \d|而 S\d 没有|少一个条目)，所以[^。"']*(?:不会?投|会拒绝)/,
    'S2 缺少 x = 2，所以 S3 不会投给它。',
    'S3 有 x = 1 而 S2 没有，所以 S3 不会投给 S2。',
  ],
];

it.for(FALSE_RULES)(
  'No text claims that a voter checks for a specific entry: %s',
  ([pattern, ...examples]) => {
    for (const example of examples) expect(example).toMatch(pattern);
    expect(lines.filter((line) => pattern.test(line))).toEqual([]);
  },
);
