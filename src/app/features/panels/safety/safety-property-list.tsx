import { Check, X } from 'lucide-react';
import { glossaryWords } from '../../../../i18n/catalogs/glossary.js';
import type { SafetyProperty } from '../../../../core/safety/check-safety.js';
import { useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import './safety-property-list.css';

interface Props {
  readonly properties: readonly SafetyProperty[];
  readonly broken: readonly SafetyProperty[];
}

/** The properties that are checked after every event, with their meanings. */
export function SafetyPropertyList({ properties, broken }: Props) {
  const { safety } = useWords();
  const { meanings } = useLocalizedCatalog(glossaryWords);
  return (
    <ul className="safety-properties stack detail">
      {properties.map((name) => {
        const isBroken = broken.includes(name);
        const Icon = isBroken ? X : Check;
        const title = safety.properties[name];
        return (
          <li key={name} className={isBroken ? 'with-icon is-broken' : 'with-icon'}>
            <Icon size="1.1em" aria-hidden="true" />
            <p>
              <b>{isBroken ? safety.violatedAt(title) : title}</b> {meanings[name]}
            </p>
          </li>
        );
      })}
    </ul>
  );
}
