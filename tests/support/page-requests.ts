import { request } from 'node:http';

/** The headers that browsers send when a page of another website calls a local port in various ways. */
export const FOREIGN_PAGE_HEADERS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'a no-cors POST': { Origin: 'http://other.test', 'Content-Type': 'text/plain' },
  'a sandboxed frame': { Origin: 'null' },
  'an image': { 'Sec-Fetch-Site': 'cross-site', 'Sec-Fetch-Dest': 'image' },
  'an image on another local port': { 'Sec-Fetch-Site': 'same-site', 'Sec-Fetch-Dest': 'image' },
  'a rebound domain': { Host: 'other.test:7001' },
  'a WebSocket': {
    Origin: 'http://other.test',
    Connection: 'Upgrade',
    Upgrade: 'websocket',
    'Sec-WebSocket-Version': '13',
    'Sec-WebSocket-Key': 'dGhlIHNhbXBsZSBub25jZQ==',
  },
};

/** Sends a GET request, or a POST request if there is a body, and returns the status. `fetch` cannot set `Host`. */
export function statusOfRequest(
  url: string,
  headers: Readonly<Record<string, string>>,
  body?: string,
): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    const method = body === undefined ? 'GET' : 'POST';
    request(url, { method, headers, agent: false }, (response) => {
      resolve(response.resume().statusCode);
    })
      .on('error', reject)
      .end(body);
  });
}
