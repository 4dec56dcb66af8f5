import type { Traffic } from '../../../teaching/explain/traffic.js';
import { eventInWords, flightInWords, useWords } from './words.js';

/** Only this many items are listed, the newest ones. Nobody listens to hundreds. */
const MOST = 40;

/** The picture as text lists for screen readers. */
export function TrafficInWords({ traffic }: { readonly traffic: Traffic }) {
  const words = useWords();
  const { events, messages, none } = words.spaceTime.lists;
  return (
    <div className="in-words">
      <h2>{events}</h2>
      {traffic.events.length === 0 ? (
        <p>{none}</p>
      ) : (
        <ul>
          {traffic.events.slice(-MOST).map((event, i) => (
            <li key={`${event.event} ${i}`}>{eventInWords(event, words)}</li>
          ))}
        </ul>
      )}
      <h2>{messages}</h2>
      {traffic.flights.length === 0 ? (
        <p>{words.stage.noMessages}</p>
      ) : (
        <ul>
          {traffic.flights.slice(-MOST).map((flight) => (
            <li key={`${flight.exchange.id} ${flight.exchange.phase}`}>
              {flightInWords(flight, words)}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
