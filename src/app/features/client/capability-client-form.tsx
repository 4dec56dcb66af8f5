import { useState } from 'react';
import { nextClientSequence } from '../../../core/history/client-calls.js';
import { capabilityLabelWords } from '../../../i18n/catalogs/capability-labels.js';
import { supportsReadMode, READ_MODES, chooseReadMode } from '../../../core/server/read-modes.js';
import type { ClientRequest } from '../../../core/server/server.js';
import { rulesOf } from '../../../core/simulation/world.js';
import { useApp, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { BasicClientForm, type ClientFormProps } from './basic-client-form.js';
import './capability-client-form.css';

const isRead = (text: string) => /^\s*GET\b/i.test(text);

/** The client form with a choice of read mode, and with sequence numbers for writes in a cluster with sessions. */
export function CapabilityClientForm(props: Pick<ClientFormProps, 'to'>) {
  const words = useCatalogWords(capabilityLabelWords);
  const { raftarium } = useApp();
  const rules = useAppState(({ moment }) => rulesOf(moment.world));
  const [selectedMode, setSelectedMode] = useState('');
  const readModes = rules.readsByIndex()
    ? READ_MODES.filter((mode) => supportsReadMode(mode, rules))
    : [];
  const read = readModes.find((mode) => mode === selectedMode);
  const initialCommand = rules.hasSessions() ? 'ADD x 1' : undefined;

  function buildRequest(command: string): ClientRequest {
    if (isRead(command)) return { command, ...(read && { read }) };
    return { command, ...(rules.hasSessions() && nextClientSequence(raftarium.playhead().moment)) };
  }

  const renderOptions = (text: string) =>
    readModes.length > 0 &&
    isRead(text) && (
      <select
        className="read-way"
        aria-label={words.read}
        value={chooseReadMode('GET x', read, rules)}
        onChange={({ target }) => setSelectedMode(target.value)}
      >
        {readModes.map((mode) => (
          <option key={mode} value={mode}>
            {words.ways[mode]}
          </option>
        ))}
      </select>
    );
  return (
    <BasicClientForm
      key={initialCommand}
      {...props}
      {...{ initialCommand, renderOptions, buildRequest }}
    />
  );
}
