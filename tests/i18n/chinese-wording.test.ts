// @module-tag slow
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

/** Unnatural expressions, each with the one to use instead. */
const DISCOURAGED: Readonly<Record<string, string>> = {
  拉票: '请求投票',
  末条: '最后一条',
  领导任期: '是任期 … 的领导者',
  回溯前因: '为什么',
  要闻: '事件',
  领导者崩溃: '领导者宕机',
  键值: '数据',
  得知已有任期: '发现更高的任期',
};

it.each(Object.entries(DISCOURAGED))(
  'The Chinese text avoids %s in favour of %s',
  (discouraged) => {
    const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.(ts|tsx|json)$/.test(file))
      .map((file) => join('src', file));
    expect(files.filter((file) => readFileSync(file, 'utf8').includes('请求投票'))).not.toEqual([]);
    expect(files.filter((file) => readFileSync(file, 'utf8').includes(discouraged))).toEqual([]);
  },
);
