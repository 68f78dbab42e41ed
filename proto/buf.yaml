version: v2
lint:
  use:
    - STANDARD
    - COMMENTS
breaking:
  use:
    - FILE
  ignore_only:
    # These messages pass only between servers, in binary, so their field names may change.
    FIELD_SAME_NAME:
      - watchfire/internal/v1/chat.proto
    FIELD_SAME_JSON_NAME:
      - watchfire/internal/v1/chat.proto
