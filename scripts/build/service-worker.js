// @ts-nocheck: a worker has globals of its own, other than a page.
/*
 * Opens the page offline after the first visit. offline.ts fills in VERSION, HASHES and PAGES. An open page keeps its
 * version: an old one is deleted when its last tab has been closed.
 */
const scope = new URL('./', location.href).href;
const cacheName = `${scope} VERSION`;
/** The hash of each file's content, by its path. */
const hashes = HASHES;
const files = Object.keys(hashes);
const pages = PAGES;
/** The key under which a cache keeps the pages of the newest release. No such file exists. */
const pageListKey = `${scope}pages.json`;

addEventListener('install', (event) => {
  event.waitUntil(storeFiles());
});

/**
 * Caches this release's files. If a file is missing, or the page refers to files of another release, nothing is stored,
 * and the browser tries again on the next visit.
 */
async function storeFiles() {
  const copies = await Promise.all(files.map(findExactCopy));
  const cache = await caches.open(cacheName);
  // The HTTP cache may have had an outdated copy, or the host may alter files, for example by adding a script.
  const remaining = files.filter((_, i) => copies[i] === null);
  await cache.addAll(remaining.map((file) => new Request(file, { cache: 'reload' })));
  await Promise.all(copies.flatMap((copy, i) => (copy === null ? [] : cache.put(files[i], copy))));
  const page = await cache.match('index.html', { ignoreVary: true });
  const named = (await page.clone().text()).match(/assets\/[\w.-]+/g) ?? [];
  if (!named.every((file) => files.includes(file))) {
    await caches.delete(cacheName);
    throw new Error('the page is of another release');
  }
  // Older caches get the new page too, because an older worker stays active until its last tab is closed.
  // That worker reads the page from its own cache, and scripts from any cache.
  for (const name of [cacheName, ...(await otherCacheNames())]) {
    const target = await caches.open(name);
    await target.put(scope, page.clone());
    await target.put(pageListKey, Response.json(pages));
  }
}

/**
 * Returns this release's version of a file, or null. It looks in earlier releases first, then in the HTTP cache, and
 * downloads the file only if neither has it.
 */
async function findExactCopy(file) {
  const stored = await caches.match(file, { ignoreVary: true });
  if (stored !== undefined && (await hasHash(stored, hashes[file]))) return stored;
  const fetched = await fetch(file, { cache: 'force-cache' });
  return (await hasHash(fetched, hashes[file])) ? fetched : null;
}

/** Compares the content with a result of `hashContent` in offline.ts. An unreadable response does not match. */
async function hasHash(response, hash) {
  try {
    const digest = await crypto.subtle.digest('SHA-256', await response.clone().arrayBuffer());
    return btoa(String.fromCodePoint(...new Uint8Array(digest))).startsWith(hash);
  } catch {
    return false;
  }
}

async function otherCacheNames() {
  return (await caches.keys()).filter((name) => name.startsWith(`${scope} `) && name !== cacheName);
}

addEventListener('activate', (event) => {
  event.waitUntil(
    otherCacheNames().then((old) =>
      Promise.all([clients.claim(), ...old.map((name) => caches.delete(name))]),
    ),
  );
});

addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(scope)) return;
  const isLicences = request.url === `${scope}licences.txt`;
  if (request.mode !== 'navigate' || isLicences) event.respondWith(fetchAsset(request));
  else if (isOwnPage(request.url)) event.respondWith(fetchPage(request));
  else if (registration.waiting !== null) event.respondWith(fetchPageOfNextRelease(request));
});

/** Answers for a page that only the waiting release has, such as a new lesson. Other addresses go to the network. */
async function fetchPageOfNextRelease(request) {
  const list = await caches.match(pageListKey, { cacheName });
  return list && isOwnPage(request.url, await list.json()) ? fetchPage(request) : fetch(request);
}

/** Returns true for the address of one of Raftarium's pages. The folder may contain other pages too. */
function isOwnPage(url, known = pages) {
  const path = url.slice(scope.length).replace(/[?#].*/, '');
  return [path, `${path}index.html`, `${path}/index.html`].some((file) => known.includes(file));
}

/**
 * Fetches the page from the network, or returns the cached page after a failure, a timeout or a server error.
 * The HTTP cache must be revalidated, because it may have a release's page without its scripts.
 */
async function fetchPage(request) {
  const fetched = fetch(request, { cache: 'no-cache' });
  const response = await Promise.race([fetched, timeout(3000)]).catch(() => null);
  if (response !== null && response.status < 500) return response;
  const cache = await caches.open(cacheName);
  const page = await cache.match(scope, { ignoreVary: true });
  if (page === undefined) return fetched;
  const html = (await page.text()).replace('<base href="./"', `<base href="${scope}"`);
  return new Response(html, { headers: { 'content-type': 'text/html; charset=utf-8' } });
}

function timeout(ms) {
  return new Promise((_, reject) => {
    setTimeout(reject, ms);
  });
}

/** Returns a file from the cache, or else fetches it. Assets have a content hash in their name, so they never change. */
async function fetchAsset(request) {
  return (await caches.match(request, { ignoreVary: true })) ?? fetch(request);
}
