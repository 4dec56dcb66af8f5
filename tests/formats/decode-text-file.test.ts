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

  it.each([
    ['plain', Buffer.from('x'.repeat(100))],
    ['gzip', gzipSync('x'.repeat(100))],
  ])('reads a %s file that is exactly as large as the limit', async (_, bytes) => {
    expect(await decodeTextFile(new Uint8Array(bytes), 100)).toEqual({ text: 'x'.repeat(100) });
    expect(await decodeTextFile(new Uint8Array(bytes), 99)).toEqual({ why: 'too-large' });
  });

  it.each([
    [0x1f, 0x41],
    [0x41, 0x8b],
    [0xff, 0x41],
    [0x41, 0xfe],
    [0xfe, 0x41],
    [0x41, 0xff],
    [0, 0],
    [0x41, 0],
    [0, 0x41],
  ])('reads UTF-8 if the bytes %i and %i are not a byte order mark', async (first, second) => {
    const bytes = Uint8Array.of(first, second, 0x42, 0x43);
    expect(await decodeTextFile(bytes, 100)).toEqual({ text: expect.stringMatching(/^..BC$/) });
  });

  it('reports a gzip file that is cut off', async () => {
    const packed = gzipSync('x'.repeat(1_000_000));
    expect(await decodeTextFile(new Uint8Array(packed.subarray(0, 200)), 1e7)).toEqual({
      why: 'packed',
    });
  });
});
