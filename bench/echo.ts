import { createServer } from 'node:http';
import { getRequestListener } from '@hono/node-server';
import { Hono } from 'hono';

/** The same HTTP server without consensus: returns the JSON it receives. */
const app = new Hono();
app.post('/request', async (c) => c.json(await c.req.json()));

const listener = getRequestListener(app.fetch);
createServer((incoming, outgoing) => void listener(incoming, outgoing)).listen(
  Number(process.argv[2]),
  '127.0.0.1',
  () => process.send?.('listening'),
);
process.on('disconnect', () => process.exit());
