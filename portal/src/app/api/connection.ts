import { computed, inject, Injectable } from '@angular/core';
import { Http } from './http';
import { Poll } from './poll';
import { url } from './url';

/** Together less than the ten seconds within which every page has to know. */
const PAUSE = 2000;
const PATIENCE = 6000;

/** Whether what the pages show is still being kept up to date. */
@Injectable({ providedIn: 'root' })
export class Connection {
  private readonly http = inject(Http);
  /** Only a leader answers this, so a cluster without one counts as lost. */
  private readonly probe = new Poll(
    async signal => {
      await this.http.send('GET', url('/api/v1/me'), { signal, isBackground: true });
      return new Date().toISOString();
    },
    () => PAUSE,
    PATIENCE,
  );
  /** When the server answered last. */
  readonly heard = this.probe.value.asReadonly();
  readonly state = computed(() => {
    const status = this.probe.failure()?.status ?? 200;
    return status === 401 ? 'signed-out' : status === 0 || status >= 500 ? 'lost' : 'connected';
  });
}
