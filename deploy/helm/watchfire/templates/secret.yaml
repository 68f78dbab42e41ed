apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}-config
  labels: {{- include "watchfire.labels" . | nindent 4 }}
data:
  settings: {{ include "watchfire.settings" (list "" .Values.config) | trim | b64enc | quote }}
