import { afterEach, expect, it, vi } from 'vitest';
import { ATTACH_HASH_PREFIX } from '../../../src/app/store/live-cluster/attach-hash-prefix.js';
import * as pageUrls from '../../../src/app/urls/page-urls.js';

afterEach(() => void vi.unstubAllGlobals());

const PREFIXES = Object.values(pageUrls).filter(
  (value) => typeof value === 'string' && value.startsWith('#'),
);

function hasRunToOpenAt(hash: string): boolean {
  const baseURI = 'https://raftarium.example/';
  vi.stubGlobal('window', { location: new URL(hash, baseURI), parent: {} });
  vi.stubGlobal('document', { baseURI, querySelector: () => null });
  return pageUrls.hasRunToOpen();
}

it.each([...PREFIXES, ATTACH_HASH_PREFIX, '#scenario=', '#lesson='])(
  'A URL with %s is recognized as content to open',
  (prefix) => expect(hasRunToOpenAt(`${String(prefix)}x`)).toBe(true),
);

it('An unknown URL is not recognized as content to open', () => {
  expect(hasRunToOpenAt('#other=x')).toBe(false);
});
