import { inject, Injectable } from '@angular/core';
import type { paths } from '@api';
import { Http } from './http';
import { url } from './url';

export type ClusterStatus = paths['/api/v1/cluster']['get']['responses']['200']['content']['application/json'];
export type ClusterNode = ClusterStatus['nodes'][number];

/** The nodes that run this server. */
@Injectable({ providedIn: 'root' })
export class Cluster {
  private readonly http = inject(Http);

  status(signal?: AbortSignal): Promise<ClusterStatus> {
    return this.http.get(url('/api/v1/cluster'), undefined, signal);
  }
}
