import { useState } from 'react';
import { nextSession } from '../../../core/history/clients.js';
import { operationWords } from '../../../i18n/catalogs/operations.js';
import { hasWay, READ_WAYS, wayOf } from '../../../core/server/reads.js';
import type { ClientRequest } from '../../../core/server/server.js';
import { rulesOf } from '../../../core/simulation/world.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';
import { Form, type FormProps } from './form.js';
import './beyond.css';

const isRead = (text: string) => /^\s*GET\b/i.test(text);

/** The client form with a choice of read mode, and with sequence numbers for writes in a cluster with sessions. */
export function FormBeyond(props: Pick<FormProps, 'to'>) {
  const words = useWordsOf(operationWords);
  const { raftarium } = useApp();
  const rules = useSlice(({ moment }) => rulesOf(moment.world));
  const [chosen, choose] = useState('');
  const ways = rules.readsByIndex() ? READ_WAYS.filter((way) => hasWay(way, rules)) : [];
  const read = ways.find((way) => way === chosen);
  const first = rules.hasSessions() ? 'ADD x 1' : undefined;

  function requestOf(command: string): ClientRequest {
    if (isRead(command)) return { command, ...(read && { read }) };
    return { command, ...(rules.hasSessions() && nextSession(raftarium.playhead().moment)) };
  }

  const options = (text: string) =>
    ways.length > 0 &&
    isRead(text) && (
      <select
        className="read-way"
        aria-label={words.read}
        value={wayOf('GET x', read, rules)}
        onChange={({ target }) => choose(target.value)}
      >
        {ways.map((way) => (
          <option key={way} value={way}>
            {words.ways[way]}
          </option>
        ))}
      </select>
    );
  return <Form key={first} {...props} {...{ first, options, requestOf }} />;
}
