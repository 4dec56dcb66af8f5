import type { ReadResult } from '../../core/history/read-results.js';
import { phrase } from '../phrases.js';
import { quotedIfChinese } from '../short-command-formats.js';

/** Says what a read returned. */
export function readResultPhrase(read: ReadResult) {
  const key = quotedIfChinese(read.key);
  return read.value === null
    ? phrase('read-returned-nothing', { key })
    : phrase('read-returned', { key, value: quotedIfChinese(read.value) });
}
