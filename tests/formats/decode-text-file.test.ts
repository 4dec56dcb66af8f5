import { Buffer } from 'node:buffer';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { decodeTextFile } from '../../src/formats/decode-text-file.js';

const text = '{"node":"é 服务器"}\n';
const littleEndian = Buffer.from(text, 'utf16le');
const bigEndian = Buffer.from(littleEndian).swap16();

describe('Decoding a text file', () => {
  it.each([
    ['UTF-8', Buffer.from(text)],
    ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${text}`)],
    ['UTF-16 as PowerShell writes it', Buffer.concat([Buffer.from([0xff, 0xfe]), littleEndian])],
    ['UTF-16 the other way round', Buffer.concat([Buffer.from([0xfe, 0xff]), bigEndian])],
    ['UTF-16 without a mark', littleEndian],
    ['UTF-16 the other way round without a mark', bigEndian],
  ])('reads %s, with and without gzip', async (_, bytes) => {
    expect(await decodeTextFile(new Uint8Array(bytes), 1000)).toEqual({ text });
    expect(await decodeTextFile(new Uint8Array(gzipSync(bytes)), 1000)).toEqual({ text });
  });

  it('returns an empty text for an empty file', async () => {
    expect(await decodeTextFile(new Uint8Array(0), 1000)).toEqual({ text: '' });
  });

  it('reports a gzip file that unpacks to more than the limit', async () => {
    const packed = gzipSync('x'.repeat(1_000_000));
    expect(await decodeTextFile(new Uint8Array(packed), 10_000)).toEqual({ why: 'too-large' });
  });

  it('reports a gzip file that is cut off', async () => {
    const packed = gzipSync('x'.repeat(1_000_000));
    expect(await decodeTextFile(new Uint8Array(packed.subarray(0, 200)), 1e7)).toEqual({
      why: 'packed',
    });
  });
});
